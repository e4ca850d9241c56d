// The dates and time zones of a long run. The zones are built in, so that a seed does not depend on
// the machine's time zone database.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "crdt/base/instant.h"
#include "simulation/core/virtual_time.h"

namespace simulation::long_run {

[[nodiscard]] constexpr crdt::WallTime start_of_day_in_2026(int month, int day) {
  const std::chrono::sys_days date(std::chrono::year(2026) / month / day);
  return crdt::WallTime(date.time_since_epoch());
}

// A Monday. New York changes to summer time on the seventh day, and Berlin on the 28th.
inline constexpr crdt::WallTime kFirstDay = start_of_day_in_2026(3, 2);

[[nodiscard]] inline crdt::WallTime wall_time(Time time) { return kFirstDay + time; }

// Knows UTC, America/New_York, Asia/Kolkata and Europe/Berlin, in 2026.
[[nodiscard]] std::optional<std::chrono::seconds> zone_offset(const std::string& zone,
                                                              crdt::WallTime time);

// "2026-03-02T14:05:09Z", and its inverse, which returns nothing for other text.
[[nodiscard]] std::string instant_text(Time time);
[[nodiscard]] std::optional<Time> parse_instant(const std::string& text);

// "day 1 14:05:09", in UTC.
[[nodiscard]] std::string moment_text(Time time);

}  // namespace simulation::long_run
