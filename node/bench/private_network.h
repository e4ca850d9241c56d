// Creates a private network namespace, so that the loopback counters show only the traffic of this
// process and its children.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "crdt/base/result.h"

namespace node::bench {

// Moves the calling thread, and all that it starts later, into a new namespace. Returns an Error if
// the kernel does not allow this user to create one. REQUIRES a single-threaded process.
[[nodiscard]] crdt::Result<void> enter_private_network();

// The traffic sent over the loopback interface since it came up, including IP and TCP headers.
struct LoopbackCount {
  std::uint64_t bytes = 0;
  std::uint64_t packets = 0;
};

// Parses the text of /proc/net/dev.
[[nodiscard]] std::optional<LoopbackCount> loopback_count_in(std::string_view proc_net_dev);
[[nodiscard]] std::optional<LoopbackCount> loopback_count();  // For this thread's namespace.

}  // namespace node::bench
