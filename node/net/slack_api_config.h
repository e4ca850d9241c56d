// Checks the address of Slack's Web API, the tokens for it, and the URLs that Slack sends.
//
// Errors never contain a token.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "node/core/slack_api.h"

namespace node {

// Plain HTTP is allowed only on loopback, as for the fake Slack, because it exposes the token.
struct ApiUrl {
  bool tls = true;
  std::string host;
  std::uint16_t port = 443;
  std::string path;  // Ends with a slash.

  bool operator==(const ApiUrl&) const = default;
};
[[nodiscard]] crdt::Result<ApiUrl> parse_api_url(std::string_view text);

// Fails unless the token has a bot token's prefix and is safe to send in a header.
[[nodiscard]] crdt::Result<void> check_token(std::string_view token);
[[nodiscard]] crdt::Result<void> check_app_token(std::string_view token);

// A URL that arrived in a message from Slack. It is a credential, so errors do not quote it.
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
