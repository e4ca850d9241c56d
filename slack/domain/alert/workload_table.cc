#include "slack/domain/alert/workload_table.h"

#include <algorithm>
#include <functional>
#include <ranges>
#include <utility>

#include "slack/domain/oncall/past.h"
#include "slack/domain/oncall/teams.h"
#include "slack/domain/people/home_zone.h"
#include "slack/domain/people/local_time.h"

namespace slack::alerts {
namespace {

constexpr oncall::Restriction kEachNight{0b1111111, users::kNightFrom, users::kNightUntil};
constexpr oncall::Restriction kEachWeekend{0b1000001};

// Returns the time that both have. Each is in order and without overlaps.
WorkloadRow::Duration common_time(const std::vector<oncall::Interval>& a,
                                  const std::vector<oncall::Interval>& b) {
  WorkloadRow::Duration sum{};
  for (auto one = a.begin(), other = b.begin(); one != a.end() && other != b.end();) {
    const crdt::WallTime start = std::max(one->first, other->first);
    sum += std::max(start, std::min(one->second, other->second)) - start;
    ++(one->second < other->second ? one : other);
  }
  return sum;
}

bool is_within(const oncall::Interval& times, crdt::WallTime time) {
  return times.first <= time && time < times.second;
}

}  // namespace

WorkloadTable::WorkloadTable(FeatureContext& context, oncall::OnCallSetup& setup,
                             const Caller& caller, oncall::Interval range, std::string schedule)
    : context_(context),
      setup_(setup),
      access_(context, caller),
      range_(std::move(range)),
      schedule_(std::move(schedule)) {}

void WorkloadTable::add_steps(work::Steps& steps) {
  steps.for_each([this] { return schedule_names(); },
                 std::bind_front(&WorkloadTable::add_shifts, this));
  const oncall::Month first = oncall::month_at(range_.first);
  for (oncall::Month month = first; oncall::times_of(month).first < range_.second;
       month += std::chrono::months(1)) {
    steps.for_each([=, this] { return oncall::workload_keys(context_, month); },
                   [=, this](const std::string& key) { add_record(key, month == first); });
  }
  steps.for_each([this] { return std::views::keys(people_) | std::ranges::to<std::vector>(); },
                 std::bind_front(&WorkloadTable::add_row, this));
}

std::set<std::string> WorkloadTable::schedule_names() {
  if (!schedule_.empty()) return {schedule_};
  std::set<std::string> all(std::from_range, setup_.names(oncall::kScheduleKeys));
  all.insert_range(schedules_with_past(setup_));
  return all;
}

void WorkloadTable::add_shifts(const std::string& name) {
  const auto present = setup_.schedule(name);
  oncall::Schedule schedule = present.value_or(oncall::Schedule());
  add_past(setup_, name, schedule);
  lacks_schedule = !present && schedule.past.empty() && !schedule_.empty();
  // Its layers can start earlier, in months that had ended without it.
  const crdt::WallTime from =
      std::max(range_.first, oncall::times_of(oncall::month_at(creation_of(setup_, name))).first);
  if (from >= range_.second) return;
  for (const oncall::Shift& shift :
       shifts_by_person(shifts_between(schedule, setup_.peer().utc_offset, from, range_.second))) {
    Facts& facts = people_[shift.people.front()];
    if (facts.schedules.empty()) facts.zone_of_schedule = schedule.zone;
    facts.schedules.insert(name);
    facts.shifts.emplace_back(shift.start, shift.end);
  }
}

void WorkloadTable::add_record(const std::string& key, bool has_label) {
  const std::string person =
      setup_.people().id_of(std::string(oncall::person_in_workload_key(key)));
  if (!schedule_.empty() && !people_.contains(person)) return;
  const oncall::Workload load = oncall::read_workload(setup_.reader().document(key));
  Facts& facts = people_[person];
  if (has_label && load.label) facts.label = load.label;
  const auto may_see = [this](const std::string& home, bool is_hidden) {
    setup_.reader().note_read(home);  // A step costs as much as it has read.
    return access_.may_see({home}, is_hidden);
  };
  for (const oncall::CountedPage& page : std::views::values(load.pages)) {
    if (is_within(range_, page.at) && may_see(page.home, page.is_hidden))
      facts.pages.push_back(page.at);
  }
  for (const auto& [incident, stints] : load.incidents) {
    if (!may_see(incident, false)) continue;
    for (const oncall::Stint& one : stints) {
      const crdt::WallTime end = one.end.value_or(setup_.peer().now);
      if (one.start < end) facts.stints.emplace_back(one.start, end);
    }
  }
}

const WorkloadTable::LocalTimes& WorkloadTable::times_in(const std::string& zone) {
  const auto [known, added] = zones_.try_emplace(zone);
  if (added) {
    oncall::Zone clock(zone, setup_.peer().utc_offset);
    known->second = {open_intervals({kEachNight}, clock, range_),
                     open_intervals({kEachWeekend}, clock, range_),
                     open_intervals({kEachNight, kEachWeekend}, clock, range_)};
  }
  return known->second;
}

// Time in two schedules, or in two incidents, counts once.
void WorkloadTable::add_row(const std::string& person) {
  Facts& facts = people_.at(person);
  const auto in_incidents = common_time(oncall::without_overlaps(facts.stints), {range_});
  if (facts.shifts.empty() && facts.pages.empty() && in_incidents.count() == 0) return;
  if (!facts.label) {
    std::string zone = users::home_zone(setup_.people(), person);
    if (zone.empty()) zone = facts.zone_of_schedule.empty() ? "UTC" : facts.zone_of_schedule;
    facts.label = {setup_.people().entry_of(person),
                   setup_.label(person),
                   std::move(zone),
                   {std::from_range, oncall::Teams(setup_).with_member(person)}};
  }
  const LocalTimes& local = times_in(facts.label->zone);
  const auto is_at_night = [&](crdt::WallTime time) {
    return std::ranges::any_of(local.nights, [&](const auto& one) { return is_within(one, time); });
  };
  const std::vector<oncall::Interval> shifts = oncall::without_overlaps(facts.shifts);
  rows.push_back(
      {.person = person,
       .label = *facts.label,
       .schedules = facts.schedules,
       .on_call = common_time(shifts, {range_}),
       .at_night = common_time(shifts, local.nights),
       .on_weekends = common_time(shifts, local.weekends),
       .at_night_or_on_weekends = common_time(shifts, local.either),
       .pages = facts.pages.size(),
       .pages_at_night = static_cast<std::size_t>(std::ranges::count_if(facts.pages, is_at_night)),
       .in_incidents = in_incidents});
}

}  // namespace slack::alerts
