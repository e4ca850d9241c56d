// The metrics of a peer's Socket Mode connection.
#pragma once

#include <cstdint>
#include <string>

#include "node/core/socket_state.h"

namespace node {

struct SocketCounters {
  std::uint64_t connections = 0;
  std::uint64_t envelopes = 0;
  std::uint64_t unacknowledged = 0;
};

[[nodiscard]] std::string socket_metrics(SocketState state, const SocketCounters& counters);

}  // namespace node
