#include "node/net/host_port.h"

#include "crdt/base/parse_integer.h"

namespace node {

crdt::Result<HostPort> parse_host_port(std::string_view text) {
  const crdt::Error wrong("\"" + std::string(text) +
                          "\" is not host:port, such as 127.0.0.1:7100 or [::1]:7100");
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos) return wrong;
  std::string_view host = text.substr(0, colon);
  const std::string_view port = text.substr(colon + 1);
  if (host.size() >= 2 && host.front() == '[' && host.back() == ']') {
    host = host.substr(1, host.size() - 2);
  } else if (host.contains(':')) {
    return wrong;  // Without brackets, the port of an IPv6 address is ambiguous.
  }
  const auto number = crdt::parse_integer<std::uint16_t>(port);
  if (host.empty() || host.find_first_of(" \t\r\n/") != std::string_view::npos || !number) {
    return wrong;
  }
  return HostPort{std::string(host), *number};
}

bool collide(const HostPort& one, const HostPort& other) {
  // "::" covers both IPv4 and IPv6.
  const auto holds = [](const HostPort& any, const HostPort& address) {
    const bool same_family = any.host == "::" || !address.host.contains(':');
    return any.host == address.host || (is_wildcard(any) && same_family);
  };
  return one.port != 0 && one.port == other.port && (holds(one, other) || holds(other, one));
}

std::string to_string(const HostPort& address) {
  const bool is_v6 = address.host.contains(':');
  return (is_v6 ? "[" + address.host + "]" : address.host) + ":" + std::to_string(address.port);
}

}  // namespace node
