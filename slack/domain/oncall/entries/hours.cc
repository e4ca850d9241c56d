#include "slack/domain/oncall/entries/hours.h"

#include <algorithm>

#include "slack/domain/oncall/entries/values.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kRestrictionsMax = 21;  // Three for each day.

Restriction read_restriction(const ValueReader& item) {
  if (!item["from"].present())
    item["from"].fail(
        R"(expected a time of day; for whole days, write from: "00:00" and to: "24:00")");
  Restriction restriction{{}, read_time_of_day(item["from"]), read_time_of_day(item["to"])};
  if (item["to_day"].present()) restriction.to_day = read_weekday(item["to_day"]);
  restriction.days = read_weekdays(item["days"]);
  return restriction;
}

LocalTime closing_time(const Restriction& restriction, std::chrono::local_days day) {
  using std::chrono::days;
  const days later = restriction.to_day ? *restriction.to_day - std::chrono::weekday(day) : days(0);
  const LocalTime closes = day + later + restriction.to;
  return closes > day + restriction.from ? closes : closes + days(restriction.to_day ? 7 : 1);
}

}  // namespace

std::vector<Restriction> read_restrictions(const ValueReader& list) {
  std::vector<Restriction> restrictions;
  for (const ValueReader& item : optional_items(list, kRestrictionsMax)) {
    item.expect_keys({"days", "from", "to", "to_day"});
    restrictions.push_back(read_restriction(item));
  }
  return restrictions;
}

std::vector<Interval> without_overlaps(std::vector<Interval> all) {
  std::ranges::sort(all);
  std::vector<Interval> merged;
  for (const auto& [start, end] : all) {
    if (start == end) continue;
    if (merged.empty() || merged.back().second < start) merged.emplace_back(start, end);
    merged.back().second = std::max(merged.back().second, end);
  }
  return merged;
}

std::vector<Interval> open_intervals(const std::vector<Restriction>& restrictions, Zone& zone,
                                     Interval range) {
  using std::chrono::days;
  if (restrictions.empty()) return {range};
  std::vector<Interval> all;
  const auto last_day = std::chrono::floor<days>(zone.local_time(range.second)) + days(1);
  for (auto day = std::chrono::floor<days>(zone.local_time(range.first)) - days(8); day <= last_day;
       day += days(1)) {
    for (const Restriction& one : restrictions) {
      if (!one.days.test(std::chrono::weekday(day).c_encoding())) continue;
      all.emplace_back(zone.instant(day + one.from), zone.instant(closing_time(one, day)));
    }
  }
  return without_overlaps(std::move(all));
}

crdt::WallTime Hours::next_opening(const ZoneLookup& zones, crdt::WallTime time) const {
  Zone local(zone, zones);
  for (const auto& [opens, closes] :
       open_intervals(periods, local, {time, time + std::chrono::weeks(1)})) {
    if (time < closes) return std::max(time, opens);
  }
  return time;  // A stored value has no day that this release understands.
}

Hours read_hours(const ValueReader& value) {
  Hours hours{read_zone(value, "")};
  if (hours.zone.empty()) value["zone"].fail("is missing; expected a name such as Europe/Berlin");
  if (!value["periods"].present()) {
    hours.periods = {read_restriction(value)};
    return hours;
  }
  for (const char* key : {"days", "from", "to", "to_day"}) {
    if (value[key].present()) value[key].fail("belongs in an item of `periods`");
  }
  hours.periods = read_restrictions(value["periods"]);
  if (hours.periods.empty())
    value["periods"].fail(R"(expected a list such as [{days: [mon], from: "09:00", to: "17:00"}])");
  return hours;
}

}  // namespace slack::oncall
