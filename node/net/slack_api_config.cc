#include "node/net/slack_api_config.h"

#include <algorithm>
#include <utility>

#include "node/net/host_port.h"
#include "slack/base/text/ascii.h"

namespace node {
namespace {

bool is_this_machine(std::string_view host) {
  return host == "127.0.0.1" || host == "::1" || host == "localhost";
}

// Such text cannot end a header line and inject another.
bool is_visible_ascii(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) { return c > ' ' && c < 0x7f; });
}

// Excludes user names, escapes and everything else that URL parsers disagree about.
bool is_plain_authority(std::string_view text) {
  return std::ranges::all_of(text, [](char c) {
    return slack::is_letter(c) || slack::is_digit(c) || std::string_view("-.:[]").contains(c);
  });
}

bool is_slack_domain(std::string_view host) {
  if (host.find_first_of(":[]") != std::string_view::npos) return false;
  return host == "slack.com" || host.ends_with(".slack.com") || host == "slack-gov.com" ||
         host.ends_with(".slack-gov.com");
}

}  // namespace

crdt::Result<ApiUrl> parse_api_url(std::string_view text) {
  const auto refuse = [&](const std::string& why) {
    return crdt::Error("\"" + std::string(text) + "\" " + why);
  };
  if (!is_visible_ascii(text)) return refuse("contains characters that are not allowed in a URL");
  ApiUrl url;
  std::string_view rest = text;
  constexpr std::string_view kHttpsScheme = "https://";
  constexpr std::string_view kHttpScheme = "http://";
  url.tls = rest.starts_with(kHttpsScheme);
  if (!url.tls && !rest.starts_with(kHttpScheme)) return refuse("does not begin with https://");
  rest.remove_prefix(url.tls ? kHttpsScheme.size() : kHttpScheme.size());
  const std::size_t slash = std::min(rest.find('/'), rest.size());
  std::string authority(rest.substr(0, slash));
  url.path = slash == rest.size() ? "/" : rest.substr(slash);
  if (url.path.back() != '/') url.path += '/';
  const bool has_port = authority.rfind(':') != std::string::npos && !authority.ends_with(']');
  if (!has_port) authority += url.tls ? ":443" : ":80";
  auto parsed = parse_host_port(authority);
  if (!parsed) return refuse("has an invalid host: " + parsed.error().message);
  url.host = std::move(parsed->host);
  url.port = parsed->port;
  if (!url.tls && !is_this_machine(url.host)) {
    return refuse("would send the token unencrypted; use https://");
  }
  return url;
}

crdt::Result<void> check_token(std::string_view token) {
  // A rotating token starts with "xoxe.".
  const bool bot = token.starts_with("xoxb-") || token.starts_with("xoxe.xoxb-");
  if (bot && is_visible_ascii(token)) return {};
  return crdt::Error(
      std::string("expected a Slack bot token on one line, as in xoxb-...") +
      (token.starts_with("xapp-") ? "; an app-level token belongs in slack.app_token_file" : ""));
}

crdt::Result<void> check_app_token(std::string_view token) {
  if (token.starts_with("xapp-") && is_visible_ascii(token)) return {};
  return crdt::Error(std::string("expected an app-level token on one line, as in xapp-...") +
                     (token.starts_with("xox") ? ", but found a bot or user token" : ""));
}

crdt::Result<SlackUrl> parse_slack_url(std::string_view text, UrlScheme scheme, const ApiUrl& api) {
  const crdt::Error malformed("the URL is malformed");
  if (!std::ranges::all_of(text, [](char c) { return c > ' ' && c < 0x7f; })) return malformed;
  const std::string name = scheme == UrlScheme::kHttp ? "http" : "ws";
  const bool tls = text.starts_with(name + "s://");
  if (!tls && !text.starts_with(name + "://")) return malformed;
  text.remove_prefix(text.find("://") + 3);

  const std::size_t end = std::min(text.find_first_of("/?"), text.size());
  std::string authority = slack::to_lower(text.substr(0, end));
  if (!is_plain_authority(authority)) return malformed;
  if (!authority.contains(':') || authority.ends_with(']')) {
    authority += tls ? ":443" : ":80";
  }
  const auto address = parse_host_port(authority);
  if (!address) return malformed;

  SlackUrl url{tls, address->host, address->port, std::string(text.substr(end))};
  if (!url.target.starts_with('/')) url.target.insert(0, 1, '/');
  if (tls == api.tls && url.host == slack::to_lower(api.host) && url.port == api.port) return url;
  if (tls && url.port == 443 && is_slack_domain(url.host)) return url;
  return crdt::Error("the URL is neither on a Slack host nor on the origin of slack.api_url");
}

}  // namespace node
