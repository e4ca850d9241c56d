// Loopback ports for processes that are about to start.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "crdt/base/result.h"

namespace node::cli {

// Returns distinct free ports. For one minute the kernel does not assign them to other sockets, so
// concurrent callers get different ports. Bind them with SO_REUSEADDR.
[[nodiscard]] crdt::Result<std::vector<std::uint16_t>> free_loopback_ports(std::size_t count);

[[nodiscard]] bool is_free_on_loopback(std::uint16_t port);

// "127.0.0.1:port"
[[nodiscard]] std::string loopback_address(std::uint16_t port);

}  // namespace node::cli
