// Parses and formats "host:port". An IPv6 address needs brackets, as in "[::1]:7100".
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace node {

struct HostPort {
  std::string host;
  std::uint16_t port = 0;

  bool operator==(const HostPort&) const = default;
};

[[nodiscard]] crdt::Result<HostPort> parse_host_port(std::string_view text);

// Whether a listener on this address accepts connections on all interfaces.
[[nodiscard]] inline bool is_wildcard(const HostPort& address) {
  return address.host == "0.0.0.0" || address.host == "::";
}

// Whether two listeners could not bind these addresses at the same time.
[[nodiscard]] bool collide(const HostPort& one, const HostPort& other);

// The inverse of parse_host_port().
[[nodiscard]] std::string to_string(const HostPort& address);

}  // namespace node
