// Virtual time, in microseconds since the start of a run. It advances only with the run's events
// and never depends on a real clock.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace simulation {

using Duration = std::chrono::microseconds;
using Time = std::chrono::microseconds;

using namespace std::chrono_literals;

// Formats a time as minutes, seconds and microseconds: "3:07.250000".
[[nodiscard]] std::string to_text(Time time);

// Reads "3:07.250000", "3:07.25", "3:07", "1:00:00", "1.5s", or a duration such as "1m30s".
[[nodiscard]] std::optional<Time> parse_time(std::string_view text);

}  // namespace simulation
