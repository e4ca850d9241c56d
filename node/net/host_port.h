// HostPort: "host:port" as operators write it; "[::1]:7100" for IPv6 addresses.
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

// Whether who listens there listens at all addresses of the machine.
[[nodiscard]] inline bool is_wildcard(const HostPort& address) {
  return address.host == "0.0.0.0" || address.host == "::";
}

// Whether two cannot listen at these at once.
[[nodiscard]] bool collide(const HostPort& one, const HostPort& other);

// The inverse of parse_host_port().
[[nodiscard]] std::string to_string(const HostPort& address);

}  // namespace node
