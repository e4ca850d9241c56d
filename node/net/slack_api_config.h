// Where Slack's Web API is, the tokens for it, and which URLs from Slack a peer may use.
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
  std::string proxy;  // "host:port", where this network has no other way out; empty: none.
  std::string token;  // Of the app's bot user, "xoxb-...". Empty if none is configured.
  std::string missing_token_reason;  // Why there is no token where one was to be; a sentence.
  std::string app_token{};           // "xapp-...". If set, the peer uses Socket Mode.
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
