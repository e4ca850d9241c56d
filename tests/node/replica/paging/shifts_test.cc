// Compares shifts_between() with an evaluator that steps through time minute by minute.
#include "slack/domain/oncall/entries/shifts.h"

#include <absl/time/civil_time.h>
#include <absl/time/time.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "crdt/base/rng.h"
#include "node/os/time_zone.h"
#include "slack/base/text/calendar.h"
#include "tests/support/case_count.h"

namespace tests::paging {
namespace {

using namespace std::chrono_literals;
using slack::oncall::Layer;
using slack::oncall::LocalTime;
using slack::oncall::Override;
using slack::oncall::People;
using slack::oncall::Restriction;
using slack::oncall::Schedule;

constexpr int kMinutesPerDay = 24 * 60;

// `clock` is the latest time that the zone's clocks have shown.
bool is_open(const Restriction& rule, LocalTime clock) {
  const auto today = std::chrono::floor<std::chrono::days>(clock);
  for (auto day = today - std::chrono::days(7); day <= today; day += std::chrono::days(1)) {
    if (!rule.days.test(std::chrono::weekday(day).c_encoding())) continue;
    auto last = day;
    while (last + rule.to <= day + rule.from ||
           (rule.to_day && std::chrono::weekday(last) != *rule.to_day)) {
      last += std::chrono::days(1);
    }
    if (day + rule.from <= clock && clock < last + rule.to) return true;
  }
  return false;
}

class NaiveLayer {
 public:
  explicit NaiveLayer(const Layer& layer) : layer_(layer), people_(layer.participants) {}

  // Call it for every minute, starting before the layer does.
  People people_at(crdt::WallTime time, LocalTime clock) {
    while (layer_.start + layer_.period.hours * turns_ <= clock) {
      if (turns_++ > 0) position_ = (position_ + 1) % people_.size();
    }
    for (const auto& edit : layer_.edits) {
      if (edit.at == time) replace(edit.participants);
    }
    const bool open = layer_.restrictions.empty() ||
                      std::ranges::any_of(layer_.restrictions,
                                          [&](const auto& rule) { return is_open(rule, clock); });
    const bool is_over =
        (layer_.end && *layer_.end <= clock) ||
        (layer_.lasts &&
         layer_.start + layer_.period.hours * (turns_ - 1) + *layer_.lasts <= clock);
    const bool has_begun = turns_ > 0 && layer_.effective_from.value_or(clock) <= clock;
    return has_begun && open && !is_over ? people_[position_] : People();
  }

 private:
  void replace(const std::vector<People>& people) {
    std::size_t position = 0;
    for (std::size_t ahead = people_.size(); ahead-- > 0;) {
      const auto kept = std::ranges::find_if(people, [&](const People& turn) {
        return std::ranges::find_first_of(turn, people_[(position_ + ahead) % people_.size()]) !=
               turn.end();
      });
      if (kept != people.end()) position = static_cast<std::size_t>(kept - people.begin());
    }
    people_ = people;
    position_ = position;
  }

  const Layer& layer_;
  std::vector<People> people_;
  std::size_t position_ = 0;
  int turns_ = 0;
};

std::set<std::string> naive_people(const Schedule& schedule, std::vector<NaiveLayer>& layers,
                                   crdt::WallTime time, LocalTime clock) {
  const auto gone = [&](const std::string& person) {
    return schedule.deactivated.contains(person) && schedule.deactivated.at(person) <= time;
  };
  std::set<std::string> people;
  std::set<std::string> level;
  for (std::size_t i = 0; i < layers.size(); ++i) {
    if (!schedule.layers[i].with_previous) level.clear();
    for (const std::string& one : layers[i].people_at(time, clock)) {
      if (!gone(one)) level.insert(one);
    }
    if (!level.empty()) people = level;
  }
  for (const Override& one : schedule.overrides) {
    if (time < one.start || one.end <= time || gone(one.person)) continue;
    if (!one.replaces.empty() && people.erase(one.replaces) == 0) continue;
    if (one.replaces.empty() && !one.adds) people.clear();
    if (!one.person.empty()) people.insert(one.person);
  }
  return people;
}

class RandomSchedules {
 public:
  RandomSchedules(std::uint64_t seed, crdt::WallTime start)
      : rng_({static_cast<std::uint8_t>(seed), static_cast<std::uint8_t>(seed >> 8)}),
        start_(start) {}

  Schedule schedule(const std::string& zone) {
    Schedule drawn{.zone = zone};
    for (int i = below(3); i >= 0; --i) drawn.layers.push_back(layer());
    for (int i = below(4); i > 0; --i) {
      const crdt::WallTime from = instant(0, 9);
      drawn.overrides.push_back({below(4) == 0 ? "" : person(), from,
                                 from + 30min * (1 + below(90)), below(3) == 0 ? person() : "",
                                 drawn.overrides.size()});
      drawn.overrides.back().adds = drawn.overrides.back().replaces.empty() && below(3) == 0;
    }
    if (below(3) == 0) drawn.deactivated[person()] = instant(0, 9);
    return drawn;
  }

  void add_absences(Schedule& schedule) {
    for (int i = below(8); i >= 0; --i) {
      const crdt::WallTime from = instant(0, 9);
      schedule.away[person()].push_back({from, from + 30min * (1 + below(300))});
    }
  }

 private:
  int below(int bound) { return static_cast<int>(rng_.below(static_cast<std::uint64_t>(bound))); }
  std::string person() { return "U" + std::to_string(below(5)); }
  // Half hours meet the clock changes.
  crdt::WallTime instant(int first_day, int days) {
    return start_ + 24h * first_day + 30min * below(48 * days);
  }
  LocalTime local(int first_day, int days) {
    return LocalTime(
        std::chrono::floor<std::chrono::seconds>(instant(first_day, days).time_since_epoch()));
  }

  std::vector<People> people() {
    std::vector<People> drawn;
    std::set<std::string> used;
    for (int i = below(4); i >= 0; --i) {
      const std::string one = person();
      if (!used.insert(one).second) continue;
      if (drawn.empty() || below(4) != 0) drawn.emplace_back();
      drawn.back().push_back(one);
    }
    return drawn;
  }

  Layer layer() {
    constexpr std::array kPeriods{1h, 5h, 12h, 24h, 48h, 168h};
    Layer drawn{
        .start = local(1, 2), .period = {kPeriods.at(rng_.below(6))}, .participants = people()};
    if (below(4) == 0) drawn.end = local(4, 5);
    if (below(4) == 0) drawn.effective_from = local(1, 5);
    if (below(4) == 0) drawn.lasts = 30min * (1 + below(48));
    drawn.with_previous = below(3) == 0;
    for (int i = below(3); i > 0; --i) {
      Restriction rule{1 + rng_.below(127), 30min * below(48), 30min * below(48)};
      if (below(4) == 0) rule.to_day = std::chrono::weekday(static_cast<unsigned>(below(7)));
      drawn.restrictions.push_back(rule);
    }
    for (int day = 4; day < 9 && below(2) == 0; day += 2) {
      drawn.edits.push_back({instant(day, 2) + 1min, people()});
    }
    return drawn;
  }

  crdt::Rng rng_;
  crdt::WallTime start_;
};

TEST(Shifts, AgreeWithAMinuteByMinuteEvaluator) {
  // Each period has a clock change: by an hour, by half an hour, at midnight, or by a whole day.
  const std::vector<std::pair<std::string, std::string>> periods{
      {"Europe/Berlin", "2026-03-24"},       {"Europe/Berlin", "2026-10-20"},
      {"Australia/Lord_Howe", "2026-03-31"}, {"America/Havana", "2025-10-28"},
      {"America/Santiago", "2025-09-02"},    {"Pacific/Apia", "2011-12-25"}};
  for (std::uint64_t seed = 0; seed < case_count<std::uint64_t>(24, 6'000); ++seed) {
    const auto& [zone_name, date] = periods[seed % periods.size()];
    absl::TimeZone zone;
    ASSERT_TRUE(absl::LoadTimeZone(zone_name, &zone));
    const crdt::WallTime start = slack::parse_rfc3339(date).value();
    const Schedule schedule = RandomSchedules(seed, start).schedule(zone_name);
    // The answer must not depend on where the range begins.
    const crdt::WallTime from = start + 7h * (seed % 20);
    const auto shifts = shifts_between(schedule, node::utc_offset_of, from, start + 240h);
    std::vector<NaiveLayer> layers(schedule.layers.begin(), schedule.layers.end());
    LocalTime clock{};
    auto shift = shifts.begin();
    for (int minute = 0; minute < 10 * kMinutesPerDay; ++minute) {
      const crdt::WallTime time = start + 1min * minute;
      const std::int64_t second = time.time_since_epoch() / 1s;
      const int offset = zone.At(absl::FromUnixSeconds(second)).offset;
      clock = std::max(clock, LocalTime(std::chrono::seconds(second + offset)));
      const std::set<std::string> expected = naive_people(schedule, layers, time, clock);
      if (time < from) continue;
      if (shift->end <= time) ++shift;
      ASSERT_EQ(std::set(shift->people.begin(), shift->people.end()), expected)
          << "seed " << seed << " at " << slack::timestamp_text(time);
    }
  }
}

People on_call_at(const Schedule& schedule, crdt::WallTime time) {
  return shifts_between(schedule, node::utc_offset_of, time, time + 1s).front().people;
}

void expect_absences_heeded(const Schedule& schedule, const slack::oncall::Shift& shift,
                            crdt::WallTime time) {
  const auto is_away = [&](const std::string& person) {
    return schedule.away.contains(person) &&
           std::ranges::any_of(schedule.away.at(person), [&](const auto& one) {
             return one.start <= time && time < one.end;
           });
  };
  EXPECT_TRUE(std::ranges::is_permutation(shift.people, on_call_at(schedule, time)));
  EXPECT_TRUE(std::ranges::none_of(shift.people, is_away));
  if (schedule.is_of_next) return;
  const People planned = on_call_at(schedule.as_planned(), time);
  for (const std::string& person : planned)
    EXPECT_TRUE(is_away(person) || std::ranges::contains(shift.people, person)) << person;
  if (std::ranges::none_of(planned, is_away) && schedule.overrides.empty()) {
    EXPECT_TRUE(std::ranges::is_permutation(planned, shift.people));
  }
}

TEST(Shifts, HaveNobodyWhoIsAwayAndKeepThoseWhoArePresent) {
  const crdt::WallTime start = slack::parse_rfc3339("2026-03-24").value();
  for (std::uint64_t seed = 0; seed < case_count<std::uint64_t>(100, 1'000); ++seed) {
    RandomSchedules random(seed, start);
    Schedule schedule = random.schedule("Europe/Berlin");
    random.add_absences(schedule);
    schedule.is_of_next = seed % 3 == 0;
    for (const auto& shift : shifts_between(schedule, node::utc_offset_of, start, start + 240h)) {
      for (const crdt::WallTime time : {shift.start, crdt::WallTime(shift.end - 1s)})
        expect_absences_heeded(schedule, shift, time);
      ASSERT_FALSE(HasFailure()) << "seed " << seed << " at " << slack::timestamp_text(shift.start);
    }
  }
}

// It is the first turn of a weekly rotation.
struct StandIns : testing::Test {
  void add_layer(const std::vector<People>& turns) {
    schedule.layers.push_back({.start = LocalTime(), .period = {168h}, .participants = turns});
  }

  void send_away(const std::string& person) { schedule.away[person].push_back({now, now + 1h}); }

  void cover(const std::string& person, const std::string& replaced) {
    schedule.overrides.push_back({person, now, now + 1h, replaced, schedule.overrides.size()});
  }

  // Returns those on call and the backups, as in "ac/b".
  std::string places() {
    std::string text;
    for (const bool is_of_next : {false, true}) {
      schedule.is_of_next = is_of_next;
      if (is_of_next) text += '/';
      for (const std::string& person : on_call_at(schedule, now)) text += person;
    }
    return text;
  }

  crdt::WallTime now{24h};
  Schedule schedule;
};

TEST_F(StandIns, AreTheNextWhoArePresentUntilTheLayerIsEmpty) {
  add_layer({{"a"}, {}, {"b"}, {"gone"}, {"c"}, {"d"}});
  schedule.deactivated["gone"] = now;
  for (const auto& [person, expected] :
       {std::pair("b", "a/c"), {"a", "c/d"}, {"c", "d/"}, {"d", "/"}}) {
    send_away(person);
    EXPECT_EQ(places(), expected);
  }
}

TEST_F(StandIns, ALayerWithNobodyPresentShowsTheOneBelow) {
  add_layer({{"a"}, {"b"}});
  add_layer({{"c"}, {"d"}});
  send_away("c");
  EXPECT_EQ(places(), "d/a");
  send_away("d");
  EXPECT_EQ(places(), "a/b");
}

TEST_F(StandIns, EachPlaceOfATurnGetsOne) {
  add_layer({{"a", "b"}, {"b", "c"}, {"d", "e"}});
  send_away("a");
  EXPECT_EQ(places(), "bc/de");
  send_away("b");
  EXPECT_EQ(places(), "cd/e");
}

TEST_F(StandIns, CoverComesFirstWhileTheColleagueIsPresent) {
  add_layer({{"a"}, {"b"}, {"c"}});
  send_away("a");
  cover("x", "a");
  EXPECT_EQ(places(), "x/b");
  send_away("x");
  EXPECT_EQ(places(), "b/c");
  cover("y", "x");
  EXPECT_EQ(places(), "y/b");
}

TEST_F(StandIns, CanHandThePlaceOver) {
  add_layer({{"a"}, {"b"}, {"c"}});
  send_away("a");
  cover("x", "b");
  EXPECT_EQ(places(), "x/c");
}

}  // namespace
}  // namespace tests::paging
