#include "node/state/retention.h"
#include "slack/base/text/calendar.h"

namespace node {

std::optional<crdt::WallTime> slack_time(const SlackClock& clock, const crdt::Now& now) {
  const auto ahead = clock.ahead(now);
  return ahead ? std::optional(now.wall - *ahead) : std::nullopt;
}

std::string date_text(crdt::WallTime time) {
  const auto days = std::chrono::floor<std::chrono::days>(time.time_since_epoch());
  return slack::date_text(std::chrono::sys_days(days));
}

}  // namespace node
