#include "node/net/slack_api_config.h"

#include <algorithm>
#include <utility>

#include "node/net/host_port.h"

namespace node {
namespace {

bool is_this_machine(std::string_view host) {
  return host == "127.0.0.1" || host == "::1" || host == "localhost";
}

// Of a header: what could end it would begin another one.
bool fits_a_line(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) { return c > ' ' && c < 0x7f; });
}

}  // namespace

crdt::Result<ApiUrl> parse_api_url(std::string_view text) {
  const auto refuse = [&](const std::string& why) {
    return crdt::Error("\"" + std::string(text) + "\" " + why);
  };
  if (!fits_a_line(text)) return refuse("holds what no address does");
  ApiUrl url;
  std::string_view rest = text;
  constexpr std::string_view kSafe = "https://";
  constexpr std::string_view kPlain = "http://";
  url.tls = rest.starts_with(kSafe);
  if (!url.tls && !rest.starts_with(kPlain)) return refuse("does not begin with https://");
  rest.remove_prefix(url.tls ? kSafe.size() : kPlain.size());
  const std::size_t slash = std::min(rest.find('/'), rest.size());
  std::string place(rest.substr(0, slash));
  url.path = slash == rest.size() ? "/" : rest.substr(slash);
  if (url.path.back() != '/') url.path += '/';
  const bool has_port = place.rfind(':') != std::string::npos && !place.ends_with(']');
  if (!has_port) place += url.tls ? ":443" : ":80";
  auto parsed = parse_host_port(place);
  if (!parsed) return refuse("names no host: " + parsed.error().message);
  url.host = std::move(parsed->host);
  url.port = parsed->port;
  if (!url.tls && !is_this_machine(url.host)) {
    return refuse("would show the token on the way; write https://");
  }
  return url;
}

crdt::Result<void> check_token(std::string_view token) {
  // One that expires begins with the second.
  const bool bot = token.starts_with("xoxb-") || token.starts_with("xoxe.xoxb-");
  if (bot && fits_a_line(token)) return {};
  return crdt::Error(
      std::string("expected a bot token of Slack's on one line, as in xoxb-...") +
      (token.starts_with("xapp-") ? "; an app-level token belongs in slack.app_token_file" : ""));
}

crdt::Result<void> check_app_token(std::string_view token) {
  if (token.starts_with("xapp-") && fits_a_line(token)) return {};
  return crdt::Error(std::string("expected an app-level token on one line, as in xapp-...") +
                     (token.starts_with("xox") ? ", but found a bot or user token" : ""));
}

}  // namespace node
