// Dates and times of day as ISO 8601 writes them.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"

namespace slack {

// "2026-03-01".
[[nodiscard]] std::string date_text(std::chrono::sys_days day);
// "14:05:09". REQUIRES less than a day.
[[nodiscard]] std::string clock_text(std::chrono::seconds since_midnight);
// "2026-03-01T14:05:09Z".
[[nodiscard]] std::string timestamp_text(crdt::WallTime time);

// "mon".
[[nodiscard]] std::string weekday_text(std::chrono::weekday day);

// Parses "Monday", or at least `letters_min` of its first letters, in any case.
[[nodiscard]] std::optional<std::chrono::weekday> parse_weekday(std::string_view text,
                                                                std::size_t letters_min = 3);
// Parses "2026-03-01". Accepts the years 1970 to 9999.
[[nodiscard]] std::optional<std::chrono::sys_days> parse_date(std::string_view text);
// Parses "9:05", "14:05" or "14:05:09".
[[nodiscard]] std::optional<std::chrono::seconds> parse_clock(std::string_view text);
// Parses "2026-03-01T14:05", without an offset. A date alone means its start.
[[nodiscard]] std::optional<std::chrono::local_seconds> parse_local_time(std::string_view text);
// Parses an RFC 3339 time, or a date, which means its start in UTC. Seconds are optional, and their
// fraction is dropped. An offset may lack its colon.
[[nodiscard]] std::optional<crdt::WallTime> parse_rfc3339(std::string_view text);

}  // namespace slack
