// SlackApiConfig: where Slack's Web API is, and the token that opens it.
//
// Errors   sentences that never hold the token.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace node {

struct SlackApiConfig {
  std::string url = "https://slack.com/api/";
  std::string proxy;        // "host:port", where this network has no other way out; empty: none.
  std::string token;        // Of the app's bot user, "xoxb-...". Empty if none is configured.
  std::string lacks;        // Why there is no token where one was to be; a sentence.
  std::string app_token{};  // "xapp-...". If set, the peer uses Socket Mode.
};

// Without TLS only on this machine, as for a pretend Slack: else whoever is on the way could read
// the token.
struct ApiUrl {
  bool tls = true;
  std::string host;
  std::uint16_t port = 443;
  std::string path;  // Ends with a slash.

  bool operator==(const ApiUrl&) const = default;
};
[[nodiscard]] crdt::Result<ApiUrl> parse_api_url(std::string_view text);

// An Error where no header could carry it.
[[nodiscard]] crdt::Result<void> check_token(std::string_view token);
[[nodiscard]] crdt::Result<void> check_app_token(std::string_view token);

}  // namespace node
