#include "slack/domain/incident/change/typed_time.h"

namespace slack::incident {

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
  const auto on = [&](days day) {
    const crdt::WallTime local(day + *time.clock);
    return local - offset(local - offset(local));
  };
  if (time.date) return on(time.date->time_since_epoch());
  if (time.days_back) return on(day_of(now) - days(*time.days_back));
  const crdt::WallTime same_day = on(day_of(latest));
  return std::chrono::floor<std::chrono::minutes>(same_day) <= latest
             ? same_day
             : on(day_of(latest) - days(1));
}

}  // namespace slack::incident
