#include "slack/domain/oncall/zone.h"

namespace slack::oncall {

bool Zone::known() const { return name_ == "UTC" || lookup_(name_, {}).has_value(); }

std::chrono::seconds Zone::offset_at(std::chrono::seconds since_epoch) const {
  return lookup_(name_, crdt::WallTime(since_epoch)).value_or(std::chrono::seconds(0));
}

std::chrono::seconds Zone::offset_on(std::chrono::days day) {
  const auto [found, added] = offsets_.try_emplace(day);
  if (added) found->second = offset_at(day);
  return found->second;
}

LocalTime Zone::local_time(crdt::WallTime time) const {
  const auto since_epoch = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
  return LocalTime(since_epoch + offset_at(since_epoch));
}

// No zone changes its offset twice within three days.
crdt::WallTime Zone::instant(LocalTime local) {
  using std::chrono::days;
  const std::chrono::seconds clock = local.time_since_epoch();
  const std::chrono::seconds before = offset_on(std::chrono::floor<days>(clock) - days(1));
  const std::chrono::seconds after = offset_on(std::chrono::floor<days>(clock) + days(2));
  if (before == after || offset_at(clock - before) == before) return crdt::WallTime(clock - before);
  if (offset_at(clock - after) == after) return crdt::WallTime(clock - after);
  std::chrono::seconds early = clock - after;
  std::chrono::seconds late = clock - before;
  while (late - early > std::chrono::seconds(1)) {
    const std::chrono::seconds middle = early + (late - early) / 2;
    (offset_at(middle) == before ? early : late) = middle;
  }
  return crdt::WallTime(late);
}

}  // namespace slack::oncall
