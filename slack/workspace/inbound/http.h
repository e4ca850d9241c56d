// The HTTP transport for Slack requests. It verifies the signature over the raw body, then calls
// the payload parsers (slash_command.h, interaction.h, events.h), which know nothing of signatures.
//
// Every Slack path accepts every kind of request, so one URL can serve them all.
#pragma once

#include <string>
#include <string_view>

#include "slack/workspace/inbound/request.h"
#include "slack/workspace/inbound/signature.h"

namespace slack {

// Views into the exchange: valid while it is.
struct HttpRequest {
  std::string_view method;
  std::string_view target;  // A query is ignored.
  std::string_view content_type;
  Header timestamp;
  Header signature;
  std::string_view body;
};

[[nodiscard]] bool is_slack_path(std::string_view target);

// Returns the request, or a Rejection with 400 (malformed), 401 (signature), 404 or 405. Only
// `ssl_check=1` may be unsigned; the rest of its body is discarded. An unknown kind of event is not
// an error. `now` is used only to check the age of the signature.
[[nodiscard]] Request read_http_request(const HttpRequest& http, Verifier& verifier,
                                        crdt::WallTime now);

// Returns the JSON that answers a url_verification.
[[nodiscard]] std::string challenge_reply(const UrlVerification& verification);

}  // namespace slack
