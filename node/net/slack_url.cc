#include "node/net/slack_url.h"

#include <algorithm>

#include "node/net/host_port.h"
#include "slack/text/ascii.h"

namespace node {
namespace {

// Excludes user names, escapes and everything else that URL parsers disagree about.
bool is_plain_authority(std::string_view text) {
  return std::ranges::all_of(text, [](char c) {
    return slack::is_letter(c) || slack::is_digit(c) ||
           std::string_view("-.:[]").find(c) != std::string_view::npos;
  });
}

bool is_slack_domain(std::string_view host) {
  if (host.find_first_of(":[]") != std::string_view::npos) return false;
  return host == "slack.com" || host.ends_with(".slack.com") || host == "slack-gov.com" ||
         host.ends_with(".slack-gov.com");
}

}  // namespace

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
  if (authority.find(':') == std::string::npos || authority.ends_with(']')) {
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
