// Reads the system's clocks, and formats times. Pure code receives the time as an argument.
#pragma once

#include <chrono>
#include <string>

#include "crdt/base/instant.h"

namespace node {

// Returns the current monotonic time and wall time.
[[nodiscard]] crdt::Now read_clock();

// Converts `instant` to the clock of Asio's timers.
[[nodiscard]] std::chrono::steady_clock::time_point timer_time(crdt::Instant instant);

// The format of HTTP's Date header: "Fri, 20 Nov 2026 23:24:13 GMT".
[[nodiscard]] std::string http_date(crdt::WallTime time);

// "2026-11-20T23:24:13Z".
[[nodiscard]] std::string utc_text(crdt::WallTime time);

}  // namespace node
