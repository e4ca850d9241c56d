#include "slack/domain/sites/place.h"

#include "slack/base/text/ascii.h"
#include "slack/runtime/feature/isolation.h"

namespace slack::sites {
namespace {

// The host and the port.
std::string_view authority_in(std::string_view url) {
  const std::string_view server = server_of_url(url);
  return server.substr(server.rfind('/') + 1);
}

}  // namespace

const std::string& console_url(const AppSettings& settings) {
  const std::string& own = settings.of<Place>().url;
  return own.empty() || is_public(settings, settings.console_url) ? settings.console_url : own;
}

bool is_public(const AppSettings& settings, std::string_view url) {
  if (url.empty() || url == "http://" + settings.of<Place>().admin_listen) return false;
  const std::string_view server = authority_in(url);
  const std::string_view host = server.substr(0, server.find(':', server.rfind(']') + 1));
  return host != "127.0.0.1" && host != "[::1]" && host != "localhost" &&
         !host.ends_with(".localhost");
}

bool has_host(std::string_view url, std::string_view host) {
  const std::string_view default_port = url.starts_with("https:") ? ":443" : ":80";
  if (host.ends_with(default_port)) host.remove_suffix(default_port.size());
  return !host.empty() && equal_ignoring_case(authority_in(url), host);
}

}  // namespace slack::sites
