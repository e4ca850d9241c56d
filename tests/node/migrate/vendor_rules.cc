#include "tests/node/migrate/vendor_rules.h"

#include <algorithm>
#include <map>
#include <random>

namespace tests::migrate {
namespace {

constexpr int kDayMinutes = 24 * 60;
constexpr int kWeekMinutes = 7 * kDayMinutes;

std::int64_t floor_div(std::int64_t a, std::int64_t b) { return (a - (a % b + b) % b) / b; }
int day_number(Civil time) { return static_cast<int>(absl::GetWeekday(time)) + 1; }

Ids people_at(const Rota& rota, std::int64_t turn) {
  const auto count = std::ssize(rota.people);
  return rota.people.at(
      static_cast<std::size_t>(((turn + rota.first_index) % count + count) % count));
}

bool is_within(const Rota& rota, Civil now) {
  return now >= rota.from.value_or(rota.anchor) && (!rota.until || now < *rota.until);
}

Ids in_rotation(const Rota& rota, Civil now) {
  const auto is_open = [&](const Window& window) {
    const int period = window.day == 0 ? kDayMinutes : kWeekMinutes;
    const int minute =
        (day_number(now) - window.day) * kDayMinutes + now.hour() * 60 + now.minute();
    return (minute - window.from_minute + 2 * kWeekMinutes) % period < window.minutes;
  };
  if (!is_within(rota, now) ||
      (!rota.windows.empty() && std::ranges::none_of(rota.windows, is_open)))
    return {};
  return people_at(rota, floor_div(now - rota.anchor, rota.turn_hours * std::int64_t{60}));
}

// Walks through all shifts. In OnCall, all shifts of a week have the same people.
Ids in_shifts(const Rota& rota, Kind kind, Civil now) {
  const bool is_weekly = rota.turn_hours % (7 * 24) == 0;
  const int step = rota.days.empty() ? rota.turn_hours * 60 : kDayMinutes;
  Ids people;
  int count = 0;
  for (Civil start = rota.anchor; start <= now; start += step) {
    const std::int64_t week =
        (start - rota.anchor + (day_number(rota.anchor) - 1L) * kDayMinutes) / kWeekMinutes;
    const int weeks = is_weekly ? rota.turn_hours / (7 * 24) : 1;
    if (!rota.days.empty() && (!rota.days.contains(day_number(start)) || week % weeks != 0))
      continue;
    const std::int64_t turn =
        is_weekly && kind != Kind::kShiftBased ? week / weeks : count / rota.shifts_per_member;
    ++count;
    const bool counts = kind != Kind::kCalendar ? is_within(rota, now)
                                                : start >= rota.from.value_or(start) &&
                                                      start <= rota.until.value_or(start);
    if (counts && now < start + rota.shift_minutes) people.merge(people_at(rota, turn));
  }
  return people;
}

void apply_change(const Change& change, absl::Time time, Ids& people) {
  if (time < change.start || time >= change.end) return;
  if (change.replaced.empty()) people = {change.who};
  if (people.erase(change.replaced) > 0) people.insert(change.who);
}

class Dice {
 public:
  explicit Dice(std::uint64_t seed) : engine_(seed) {}

  int below(int count) { return static_cast<int>(engine_() % static_cast<unsigned>(count)); }
  int one_of(const std::vector<int>& values) { return values.at(engine_() % values.size()); }
  int half_hours(int minutes_max) { return 30 * (1 + below(minutes_max / 30)); }
  std::string person() { return 'U' + std::to_string(below(6)); }

 private:
  std::mt19937_64 engine_;
};

void draw_recurrence(Dice& dice, Kind kind, Rota& rota) {
  rota.turn_hours = dice.one_of({12, 24, 24, 48, 168, 168, 168, 336});
  if (rota.turn_hours % 168 == 0 || rota.turn_hours == 24) {
    for (int count = dice.one_of({0, 0, 1, 3, 5}); count > 0; --count)
      rota.days.insert(1 + dice.below(7));
  }
  while (!rota.days.empty() && !rota.days.contains(day_number(rota.anchor)))
    rota.anchor += kDayMinutes;
  const int longest =
      rota.days.empty() ? rota.turn_hours * 60 : dice.one_of({1, 1, 3}) * kDayMinutes;
  rota.shift_minutes = dice.below(2) == 0 ? longest : dice.half_hours(longest);
  if (kind == Kind::kShiftBased) {
    rota.shifts_per_member = 1 + dice.below(5);
  } else {
    rota.level = dice.below(3);
    rota.first_index = dice.below(static_cast<int>(rota.people.size()));
  }
}

Rota random_rota(Dice& dice, Kind kind, Civil near) {
  const bool has_shifts = kind != Kind::kLayers && kind != Kind::kOpsgenie;
  Rota rota{near - dice.half_hours(30 * kDayMinutes), {}};
  for (int count = 1 + dice.below(4); count > 0; --count) {
    rota.people.push_back({dice.person()});
    if (kind >= Kind::kWeb && dice.below(3) == 0) rota.people.back().insert(dice.person());
    if ((kind == Kind::kOpsgenie || kind == Kind::kShiftBased) && dice.below(6) == 0)
      rota.people.back().clear();
  }
  if (has_shifts) {
    draw_recurrence(dice, kind, rota);
  } else {
    rota.turn_hours = dice.one_of({8, 12, 24, 48, 168, 336});
    const bool is_daily = dice.below(2) == 0;
    for (int count = std::min(dice.below(4), is_daily ? 1 : 3); count > 0; --count) {
      rota.windows.push_back({is_daily ? 0 : 1 + dice.below(7), dice.half_hours(kDayMinutes) - 30,
                              dice.half_hours(is_daily ? kDayMinutes : 4 * kDayMinutes)});
    }
  }
  if (kind != Kind::kOpsgenie && dice.below(2) == 0)
    rota.from = near + dice.half_hours(kWeekMinutes);
  if (kind == Kind::kLayers && rota.from && dice.below(2) == 0) rota.anchor += 40L * kDayMinutes;
  if (dice.below(3) == 0) rota.until = near + kWeekMinutes + dice.half_hours(kWeekMinutes);
  return rota;
}

}  // namespace

absl::TimeZone Plan::rules() const {
  absl::TimeZone found;
  absl::LoadTimeZone(kind == Kind::kWeb ? "UTC" : zone, &found);
  return found;
}

absl::Time Plan::instant(Civil time) const { return absl::FromCivil(time, rules()); }

Ids Plan::on_call(absl::Time time) const {
  // A handoff is not undone when the clocks go back.
  Civil now = absl::ToCivilMinute(time, rules());
  for (const int back : {30, 60})
    now = std::max(now, absl::ToCivilMinute(time - absl::Minutes(back), rules()));
  std::map<int, Ids> levels;
  for (std::size_t i = 0; i < rotas.size(); ++i) {
    const Rota& rota = rotas[i];
    Ids people = rota.shift_minutes > 0 ? in_shifts(rota, kind, now) : in_rotation(rota, now);
    Rota always = rota;
    always.people = {{"anyone"}};
    for (const Change& change : changes) {
      if (change.rota == i && (kind != Kind::kOpsgenie || !in_rotation(always, now).empty()))
        apply_change(change, time, people);
    }
    if (!people.empty())
      levels[kind == Kind::kLayers ? -static_cast<int>(i) : rota.level].merge(people);
  }
  Ids people = levels.empty() ? Ids() : levels.rbegin()->second;
  for (const Change& change : changes) {
    if (!change.rota) apply_change(change, time, people);
  }
  return people;
}

Plan random_plan(Kind kind, std::uint64_t seed, const std::string& zone, Civil near) {
  Dice dice(seed);
  Plan plan{kind, zone, {}};
  for (int count = 1 + dice.below(3); count > 0; --count)
    plan.rotas.push_back(random_rota(dice, kind, near));
  // Overrides of one rotation come first, then those of all, and then replacements.
  for (int stage = 0; stage < 3; ++stage) {
    const bool is_known = stage == 0   ? kind == Kind::kOpsgenie || kind == Kind::kShiftBased
                          : stage == 1 ? kind != Kind::kShiftBased
                                       : kind >= Kind::kOpsgenie;
    if (!is_known || dice.below(2) == 0) continue;
    const absl::Time start = plan.instant(near + dice.half_hours(10 * kDayMinutes));
    Change change{start, start + absl::Minutes(dice.half_hours(4 * kDayMinutes)), dice.person()};
    if (stage == 0) change.rota = dice.below(static_cast<int>(plan.rotas.size()));
    if (stage == 2 || kind == Kind::kShiftBased) change.replaced = dice.person();
    plan.changes.push_back(change);
  }
  return plan;
}

}  // namespace tests::migrate
