#include "node/migrate/layers.h"

#include <algorithm>
#include <numeric>

#include "crdt/base/duration.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/oncall/entries/schedule.h"
#include "slack/domain/oncall/entries/values.h"

namespace node::migrate {
namespace {

using nlohmann::json;
using std::chrono::days;
using std::chrono::floor;
using std::chrono::hours;
using std::chrono::seconds;
using std::chrono::weekday;
using std::chrono::weeks;

constexpr std::int64_t kIntervalMax = 1'000;

weekday weekday_at(LocalTime time) { return weekday(floor<days>(time)); }

crdt::Result<json> period_of(const Rotation& rotation) {
  const auto in = [](const char* unit, auto count) {
    return crdt::Result<json>(boost::system::in_place_value, json{{unit, count}});
  };
  const seconds turn = rotation.turn;
  if (rotation.months.count() > 0) return in("months", rotation.months.count());
  if (turn < hours(1) || turn % hours(1) != seconds(0))
    return crdt::Error("turns of " + crdt::compact_duration(turn) + ", which are not whole hours");
  if (turn % weeks(1) == seconds(0)) return in("weeks", turn / weeks(1));
  return turn % days(1) == seconds(0) ? in("days", turn / days(1)) : in("hours", turn / hours(1));
}

// REQUIRES a day of the month that every month has.
LocalTime start_of_turn(const Rotation& rotation, std::int64_t turn) {
  const auto day = floor<days>(rotation.start);
  if (rotation.months.count() == 0) return rotation.start + rotation.turn * turn;
  return std::chrono::local_days(std::chrono::year_month_day(day) + rotation.months * turn) +
         (rotation.start - day);
}

std::int64_t turns_before(const Rotation& rotation, LocalTime time) {
  const seconds about = rotation.turn + rotation.months;
  std::int64_t turn = std::max<std::int64_t>((time - rotation.start) / about - 1, 0);
  while (start_of_turn(rotation, turn) < time) ++turn;
  return turn;
}

// Returns the shifts that start at `start` and then after each step. The caller adds the people.
Rotation series_of(const Recurrence& shifts, LocalTime start, seconds step,
                   std::chrono::months months = {}) {
  Rotation series{start, step, months, {}, shifts.from, shifts.until};
  if (shifts.length != step) series.lasts = shifts.length;
  if (series.from) series.from = std::max(*series.from, start);
  if (shifts.cuts_shifts) return series;
  if (series.from) series.from = start_of_turn(series, turns_before(series, *series.from));
  if (series.until) {
    const std::int64_t count = turns_before(series, *series.until + seconds(1));
    series.until = count == 0 ? start : start_of_turn(series, count - 1) + shifts.length;
  }
  return series;
}

// Returns those who have the shifts `first`, `first + stride` and so on, until that repeats.
std::vector<People> people_of_shifts(const Recurrence& shifts, std::size_t first,
                                     std::size_t stride) {
  const std::size_t each = shifts.people.size() == 1 ? 1 : shifts.shifts_per_turn;
  const std::size_t cycle = shifts.people.size() * each;
  std::vector<People> people;
  for (std::size_t i = 0;
       i < std::min(cycle / std::gcd(cycle, stride), slack::oncall::kParticipantsMax + 1); ++i)
    people.push_back(shifts.people[(first + i * stride) % cycle / each]);
  return people;
}

LocalTime start_of_week(const Recurrence& shifts) {
  return shifts.start - (weekday_at(shifts.start) - shifts.week_start);
}

// For shifts of up to a day, on some days of every week.
Rotation with_restrictions(const Recurrence& shifts) {
  Rotation rotation = series_of(shifts, shifts.start, days(1));
  rotation.lasts.reset();
  add_restriction(rotation.restrictions, shifts.days, shifts.start - floor<days>(shifts.start),
                  shifts.length);
  rotation.people = shifts.people;
  if (shifts.shifts_per_turn > 0) {
    rotation.people = people_of_shifts(shifts, 0, 1);
    rotation.skips_idle_turns = rotation.people.size() > 1;
    return rotation;
  }
  rotation.from = rotation.from.value_or(shifts.start);
  rotation.start = start_of_week(shifts);
  rotation.turn = weeks(1);
  return rotation;
}

// Each day of the week gets a layer.
crdt::Result<json> layers_by_day(const Recurrence& shifts) {
  const seconds step = weeks(shifts.interval);
  std::vector<LocalTime> starts;
  for (LocalTime time = start_of_week(shifts); starts.size() < shifts.days.count();
       time += days(1)) {
    if (shifts.days.test(weekday_at(time).c_encoding()))
      starts.push_back(time < shifts.start ? time + step : time);
  }
  std::ranges::sort(starts);
  json layers = json::array();
  for (std::size_t i = 0; i < starts.size(); ++i) {
    Rotation series = series_of(shifts, starts[i], step);
    series.people =
        shifts.shifts_per_turn > 0 ? people_of_shifts(shifts, i, starts.size()) : shifts.people;
    if (shifts.shifts_per_turn == 0 && starts[i] >= start_of_week(shifts) + weeks(1))
      std::rotate(series.people.begin(), series.people.begin() + 1, series.people.end());
    auto one = layers_of(std::move(series));
    if (!one) return one;
    layers.insert(layers.end(), one->begin(), one->end());
  }
  return {boost::system::in_place_value, std::move(layers)};
}

seconds step_of(const Recurrence& shifts) {
  if (shifts.frequency == "hourly") return hours(shifts.interval);
  if (shifts.frequency == "daily") return days(shifts.interval);
  return shifts.frequency == "weekly" ? weeks(shifts.interval) : seconds(0);
}

}  // namespace

void add_restriction(json& list, Weekdays on, seconds from, seconds length) {
  for (unsigned number = 1; number <= 7; ++number) {
    const weekday day(number);
    if (!on.test(day.c_encoding())) continue;
    json period{{"from", time_of_day_text(from)},
                {"to", time_of_day_text((from + length) % days(1))}};
    if (length > days(1)) period["to_day"] = slack::weekday_text(day + floor<days>(from + length));
    const auto same = std::find_if(list.begin(), list.end(), [&](json other) {
      other.erase("days");
      return other == period && !period.contains("to_day");
    });
    json& kept = same == list.end() ? list.emplace_back(std::move(period)) : *same;
    if (std::count(kept["days"].begin(), kept["days"].end(), slack::weekday_text(day)) == 0)
      kept["days"].push_back(slack::weekday_text(day));
  }
}

crdt::Result<json> layers_of(Rotation rotation) {
  const auto period = period_of(rotation);
  if (!period) return period;
  if (rotation.people.empty()) rotation.people.emplace_back();
  const LocalTime from = rotation.from.value_or(rotation.start);
  if (from < rotation.start && rotation.months.count() == 0) {
    const std::int64_t earlier = (rotation.start - from - seconds(1)) / rotation.turn + 1;
    rotation.start -= rotation.turn * earlier;
    std::rotate(rotation.people.begin(),
                rotation.people.end() - earlier % std::ssize(rotation.people),
                rotation.people.end());
  }
  if (rotation.until && *rotation.until <= from)
    return {boost::system::in_place_value, json::array()};
  json layer{{"start", local_text(rotation.start)}, {"period", *period}};
  if (from > rotation.start) layer["effective_from"] = local_text(from);
  if (rotation.until &&
      rotation.until->time_since_epoch() < slack::oncall::kLatestTime.time_since_epoch())
    layer["end"] = local_text(*rotation.until);
  if (rotation.lasts) layer["lasts"] = crdt::compact_duration(*rotation.lasts);
  for (json& restriction : rotation.restrictions) {
    if (restriction["days"].size() == 7) restriction.erase("days");
    layer["restrictions"].push_back(std::move(restriction));
  }
  if (rotation.skips_idle_turns && layer.contains("restrictions")) layer["skip_idle_turns"] = true;
  for (People& turn : rotation.people) {
    std::erase(turn, "");
    layer["participants"].push_back(turn.empty()       ? json()
                                    : turn.size() == 1 ? json(turn[0])
                                                       : json(turn));
  }
  return {boost::system::in_place_value, json::array({std::move(layer)})};
}

crdt::Result<json> layers_of(const Recurrence& shifts) {
  if (shifts.people.empty() || shifts.length <= seconds(0))
    return {boost::system::in_place_value, json::array()};
  if (shifts.frequency.empty()) {
    return layers_of(Rotation{shifts.start,
                              weeks(1),
                              {},
                              {shifts.people.front()},
                              std::max(shifts.start, shifts.from.value_or(shifts.start)),
                              shifts.start + shifts.length});
  }
  const bool is_monthly =
      shifts.frequency == "monthly" &&
      std::chrono::year_month_day(floor<days>(shifts.start)).day() <= std::chrono::day(28);
  const seconds step = step_of(shifts);
  const bool has_days = shifts.days.any() && !(shifts.days.all() && step == days(1));
  if (shifts.interval < 1 || shifts.interval > kIntervalMax ||
      (step == seconds(0) && !is_monthly) ||
      (has_days && shifts.frequency != "weekly" && step != days(1)))
    return crdt::Error("this kind of recurrence");
  if (!is_monthly && shifts.length > (has_days ? weeks(shifts.interval) : step))
    return crdt::Error("shifts that overlap their own successors");
  if (has_days) {
    const bool is_simple = shifts.length <= days(1) && step <= weeks(1) && shifts.days.count() > 1;
    return is_simple ? layers_of(with_restrictions(shifts)) : layers_by_day(shifts);
  }
  Rotation series =
      series_of(shifts, shifts.start, step, std::chrono::months(is_monthly ? shifts.interval : 0));
  series.people = shifts.shifts_per_turn > 0 ? people_of_shifts(shifts, 0, 1) : shifts.people;
  return layers_of(std::move(series));
}

std::string local_text(LocalTime time) {
  const auto day = floor<days>(time);
  return slack::date_text(std::chrono::sys_days(day.time_since_epoch())) + 'T' +
         time_of_day_text(time - day);
}

std::string time_of_day_text(seconds time) {
  const std::string text = slack::clock_text(time);
  return text.ends_with(":00") ? text.substr(0, text.size() - 3) : text;
}

}  // namespace node::migrate
