#include "node/state/retention.h"

namespace node {

std::optional<crdt::WallTime> slack_time(const SlackClock& clock, const crdt::Now& now) {
  const auto ahead = clock.ahead(now);
  return ahead ? std::optional(now.wall - *ahead) : std::nullopt;
}

std::string date_text(crdt::WallTime time) {
  using std::chrono::sys_days;
  const auto days = std::chrono::floor<std::chrono::days>(time.time_since_epoch());
  const std::chrono::year_month_day date{sys_days(days)};
  const auto two = [](unsigned number) { return std::to_string(100 + number).substr(1); };
  return std::to_string(static_cast<int>(date.year())) + "-" +
         two(static_cast<unsigned>(date.month())) + "-" + two(static_cast<unsigned>(date.day()));
}

}  // namespace node
