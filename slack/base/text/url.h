// The parts of a URL that has been validated.
#pragma once

#include <string_view>

namespace slack {

// Returns the URL up to its port.
[[nodiscard]] inline std::string_view server_of_url(std::string_view url) {
  return url.substr(0, url.find_first_of("/?#", url.find("://") + 3));
}

// Returns its host and its port.
[[nodiscard]] inline std::string_view authority_of_url(std::string_view url) {
  const std::string_view server = server_of_url(url);
  return server.substr(server.rfind('/') + 1);
}

// Whether a host in lower case is always this machine. It may be followed by a port.
[[nodiscard]] bool is_loopback_host(std::string_view host);

}  // namespace slack
