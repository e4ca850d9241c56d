#include "slack/domain/oncall/entries/zone.h"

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
  return crdt::WallTime(change_between(clock - after, clock - before));
}

std::vector<std::pair<LocalTime, LocalTime>> Zone::skipped_times(LocalTime from, LocalTime to) {
  using Stride = std::chrono::duration<std::int64_t, std::ratio<3L * 86'400>>;
  std::vector<std::pair<LocalTime, LocalTime>> skipped;
  auto at = std::chrono::floor<Stride>(from.time_since_epoch()) - Stride(1);
  for (auto before = offset_on(at); at < to.time_since_epoch() + Stride(1); ++at) {
    const std::chrono::seconds after = offset_on(at + Stride(1));
    if (after > before) {
      const auto [change, added] = changes_.try_emplace(at);
      if (added) change->second = LocalTime(change_between(at, at + Stride(1)));
      skipped.emplace_back(change->second + before, change->second + after);
    }
    before = after;
  }
  return skipped;
}

std::chrono::seconds Zone::change_between(std::chrono::seconds early,
                                          std::chrono::seconds late) const {
  const std::chrono::seconds before = offset_at(early);
  while (late - early > std::chrono::seconds(1)) {
    const std::chrono::seconds middle = early + (late - early) / 2;
    (offset_at(middle) == before ? early : late) = middle;
  }
  return late;
}

}  // namespace slack::oncall
