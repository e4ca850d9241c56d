#include "slack/domain/incident/change/typed_time.h"

namespace slack::incident {

std::chrono::sys_days day_of(const DueDay& due, std::chrono::sys_days today) {
  using namespace std::chrono;
  if (due.date) return *due.date;
  if (due.weekday) return today + days(1) + (*due.weekday - weekday(today + days(1)));
  if (!due.in_year) return today + due.ahead;
  // February 29 can be eight years away.
  for (year one = year_month_day(today).year();; ++one) {
    const year_month_day date = one / *due.in_year;
    if (date.ok() && sys_days(date) >= today) return date;
  }
}

crdt::WallTime resolve_time(const TypedTime& time, crdt::WallTime now, crdt::WallTime latest,
                            const OffsetAt& offset_at) {
  using std::chrono::days;
  if (!time.clock) return now - time.ago.value_or(std::chrono::minutes(0));
  const auto offset = [&](crdt::WallTime at) {
    return offset_at && !time.utc ? offset_at(at) : std::chrono::seconds(0);
  };
  const auto day_of = [&](crdt::WallTime at) {
    return std::chrono::floor<days>(at.time_since_epoch() + offset(at));
  };
  const auto on = [&](days day) { return instant_of(crdt::WallTime(day + *time.clock), offset); };
  if (time.in_year) {
    const std::chrono::sys_days tomorrow(day_of(now) + days(1));
    auto date = std::chrono::year_month_day(tomorrow).year() / *time.in_year;
    while (!date.ok() || std::chrono::sys_days(date) > tomorrow) date -= std::chrono::years(1);
    return on(std::chrono::sys_days(date).time_since_epoch());
  }
  if (time.date) return on(time.date->time_since_epoch());
  if (time.days_back) return on(day_of(now) - days(*time.days_back));
  const crdt::WallTime same_day = on(day_of(latest));
  return std::chrono::floor<std::chrono::minutes>(same_day) <= latest
             ? same_day
             : on(day_of(latest) - days(1));
}

}  // namespace slack::incident
