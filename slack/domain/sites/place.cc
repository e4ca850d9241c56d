#include "slack/domain/sites/place.h"

#include <algorithm>
#include <map>

#include "crdt/base/bytes.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/url.h"

namespace slack::sites {

std::string clash_between(const std::vector<Place>& places) {
  std::map<std::string, std::string> sites;  // By URL.
  for (const Place& place : places) {
    const std::string& first = sites.try_emplace(place.url, place.site).first->second;
    if (place.url.empty() || first == place.site) continue;
    return crdt::concat("The sites ", std::min(first, place.site), " and ",
                        std::max(first, place.site), " both have the address ", place.url);
  }
  return {};
}

const std::string& console_url(const AppSettings& settings) {
  const std::string& own = settings.of<Place>().url;
  return own.empty() || is_public(settings, settings.console_url) ? settings.console_url : own;
}

bool is_public(const AppSettings& settings, std::string_view url) {
  if (url.empty() || url == "http://" + settings.of<Place>().admin_listen) return false;
  return !is_loopback_host(authority_of_url(url));
}

bool has_host(std::string_view url, std::string_view host) {
  const std::string_view default_port = url.starts_with("https:") ? ":443" : ":80";
  if (host.ends_with(default_port)) host.remove_suffix(default_port.size());
  return !host.empty() && equal_ignoring_case(authority_of_url(url), host);
}

}  // namespace slack::sites
