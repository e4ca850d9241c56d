// Tells addresses on the public internet from those that reach a machine's own networks.
#pragma once

#include <string>

namespace node {

enum class AddressScope {
  kPublic,
  kLoopback,
  kPrivate,  // Also link-local, multicast and reserved addresses.
  kUnknown,  // A name that must be resolved first.
};

// `host` is an IPv4 or IPv6 address without brackets, or a name in lower case.
[[nodiscard]] AddressScope address_scope(const std::string& host);

}  // namespace node
