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

// The inverse of to_text(). Accepts no other format.
[[nodiscard]] std::optional<Time> parse_time(std::string_view text);

}  // namespace simulation
