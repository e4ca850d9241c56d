#include "slack/domain/oncall/entries/hours.h"

#include <algorithm>

#include "slack/base/text/calendar.h"
#include "slack/domain/oncall/entries/values.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kRestrictionsMax = 21;  // Three for each day.
constexpr std::size_t kHolidaysMax = 400;

Restriction read_restriction(const ValueReader& item) {
  if (!item["from"].present())
    item["from"].fail(
        R"(expected a time of day; for whole days, write from: "00:00" and to: "24:00")");
  Restriction restriction{{}, read_time_of_day(item["from"]), read_time_of_day(item["to"])};
  if (item["to_day"].present()) restriction.to_day = read_weekday(item["to_day"]);
  restriction.days = read_weekdays(item["days"]);
  return restriction;
}

std::chrono::local_days read_holiday(const ValueReader& item) {
  const auto day = item.json().is_string() ? parse_date(item.text(0, 40)) : std::nullopt;
  if (!day) item.fail("expected a date such as 2027-12-25");
  return std::chrono::local_days(day.value_or(std::chrono::sys_days()).time_since_epoch());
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

std::vector<Interval> common_times(const std::vector<Interval>& one,
                                   const std::vector<Interval>& other) {
  return times_without(one, times_without(one, other));
}

std::vector<Interval> times_without(const std::vector<Interval>& all,
                                    const std::vector<Interval>& removed) {
  std::vector<Interval> rest;
  for (auto [start, end] : all) {
    for (auto cut = std::ranges::upper_bound(removed, start, {}, &Interval::second);
         cut != removed.end() && cut->first < end; ++cut) {
      if (start < cut->first) rest.emplace_back(start, cut->first);
      start = cut->second;
    }
    if (start < end) rest.emplace_back(start, end);
  }
  return rest;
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

std::vector<Interval> Hours::open_times(const ZoneLookup& zones, Interval range) const {
  // This is further than open_intervals() reaches beyond its range.
  constexpr std::chrono::days kMargin{11};
  Zone local(zone, zones);
  std::vector<Interval> closed;
  for (const std::chrono::local_days day : holidays) {
    const crdt::WallTime about(day.time_since_epoch());
    if (range.first - kMargin < about && about < range.second + kMargin)
      closed.emplace_back(local.instant(day), local.instant(day + std::chrono::days(1)));
  }
  return times_without(open_intervals(periods, local, range), without_overlaps(std::move(closed)));
}

crdt::WallTime Hours::next_opening(const ZoneLookup& zones, crdt::WallTime time) const {
  constexpr std::chrono::weeks kWeek{1};
  // Each holiday postpones it by at most a week.
  for (int week = 0; week <= std::ssize(holidays); ++week) {
    for (const auto& [opens, closes] :
         open_times(zones, {time + week * kWeek, time + (week + 1) * kWeek})) {
      if (time < closes) return std::max(time, opens);
    }
  }
  return time;  // A stored value has no day that this release understands.
}

Hours read_hours(const ValueReader& value, std::string_view own_key) {
  std::vector<std::string> keys{"days", "from", "holidays", "periods", "to", "to_day", "zone"};
  if (!own_key.empty()) keys.emplace(std::ranges::lower_bound(keys, own_key), own_key);
  value.refuse_other_keys(keys);
  Hours hours{read_zone(value, "")};
  if (hours.zone.empty()) value["zone"].fail("is missing; expected a name such as Europe/Berlin");
  for (const ValueReader& item : optional_items(value["holidays"], kHolidaysMax))
    hours.holidays.push_back(read_holiday(item));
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
