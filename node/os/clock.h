// Reads the system's clocks. Pure code receives the time as an argument.
#pragma once

#include <chrono>

#include "crdt/base/instant.h"

namespace node {

// Returns the current monotonic time and wall time.
[[nodiscard]] crdt::Now read_clock();

// Converts `instant` to the clock of Asio's timers.
[[nodiscard]] std::chrono::steady_clock::time_point timer_time(crdt::Instant instant);

}  // namespace node
