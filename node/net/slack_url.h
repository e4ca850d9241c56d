// Decides whether a URL that arrived in a message from Slack may be used. Such URLs are
// credentials, so errors do not quote them.
#pragma once

#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/net/slack_api_config.h"

namespace node {

struct SlackUrl {
  bool tls = true;
  std::string host;  // In lower case, without brackets.
  std::uint16_t port = 443;
  std::string target;  // The path and the query.

  bool operator==(const SlackUrl&) const = default;
};

enum class UrlScheme { kHttp, kWebSocket };

// Accepts a URL that has the origin of `api`, or that uses TLS on port 443 of slack.com,
// slack-gov.com or one of their subdomains.
[[nodiscard]] crdt::Result<SlackUrl> parse_slack_url(std::string_view text, UrlScheme scheme,
                                                     const ApiUrl& api);

}  // namespace node
