#include "simulation/long_run/story/calendar.h"

#include "slack/base/text/calendar.h"

namespace simulation::long_run {

std::optional<std::chrono::seconds> zone_offset(const std::string& zone, crdt::WallTime time) {
  const auto at = [](int month, int day, std::chrono::hours hour) {
    return start_of_day_in_2026(month, day) + hour;
  };
  if (zone == "UTC" || zone == "Etc/UTC") return 0h;
  if (zone == "Asia/Kolkata") return 5h + 30min;
  if (zone == "America/New_York") return time >= at(3, 8, 7h) && time < at(11, 1, 6h) ? -4h : -5h;
  if (zone == "Europe/Berlin") return time >= at(3, 29, 1h) && time < at(10, 25, 1h) ? 2h : 1h;
  return std::nullopt;
}

std::string instant_text(Time time) { return slack::timestamp_text(wall_time(time)); }

std::optional<Time> parse_instant(const std::string& text) {
  const auto time = slack::parse_rfc3339(text);
  return time ? std::optional<Time>(*time - kFirstDay) : std::nullopt;
}

std::string moment_text(Time time) {
  const auto days = std::chrono::floor<std::chrono::days>(time);
  return "day " + std::to_string(days.count() + 1) + ' ' +
         slack::clock_text(std::chrono::floor<std::chrono::seconds>(time - days));
}

}  // namespace simulation::long_run
