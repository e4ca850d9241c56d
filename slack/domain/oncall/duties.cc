#include "slack/domain/oncall/duties.h"

#include <algorithm>
#include <array>
#include <iterator>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/oncall/overrides.h"
#include "slack/domain/people/decoded_entries.h"

namespace slack::oncall {
namespace {

// It reads no people, and so costs much less than OnCallSetup::schedule().
bool schedule_names_any(OnCallSetup& setup, const std::string& name,
                        const std::set<std::string>& ids) {
  Schedule schedule =
      users::stored_entry<&read_schedule>(setup.reader(), kScheduleKeys, name).value_or(Schedule());
  const auto added = users::decoded_document<&stored_overrides>(setup.reader(),
                                                                schedule_key(setup.reader(), name));
  schedule.overrides.insert(schedule.overrides.end(), added->begin(), added->end());
  return std::ranges::any_of(schedule.people(),
                             [&](const std::string& id) { return ids.contains(id); });
}

// Returns the parts of `times` in which the step has nobody who is not away.
std::vector<Interval> deserted_times(OnCallSetup& setup, const PolicyStep& step,
                                     std::vector<Interval> times) {
  for (const std::string& user : step.people) {
    if (times.empty()) return times;
    if (!PersonId(user).is_room() && !setup.contacts(user).empty())
      times = common_times(times, times_of(setup.absences(user)));
  }
  for (const std::string& name : step.schedules) {
    if (times.empty()) return times;
    for (const Shift& shift : shifts_by_person(
             shifts_between(setup.schedule(name).value_or(Schedule()), setup.peer().utc_offset,
                            times.front().first, times.back().second))) {
      const auto away = times_of(setup.absences(shift.people.front()));
      times = times_without(times, times_without({{shift.start, shift.end}}, away));
    }
  }
  return times;
}

}  // namespace

std::string_view name_of(Duty::Kind kind) {
  constexpr std::array<std::string_view, 3> kNames{"shift", "backup", "step"};
  return kNames.at(std::min<std::size_t>(static_cast<std::size_t>(kind), kNames.size() - 1));
}

std::string duty_text(OnCallSetup& setup, const Duty& duty) {
  if (duty.entry == kOperatorsTarget) return "on call for Muster's own alerts";
  const std::string name = display_name(setup.reader(), duty.family(), duty.entry);
  if (duty.kind == Duty::Kind::kShift) return "on call for " + name;
  if (duty.kind == Duty::Kind::kBackup) return "backup for " + name;
  return crdt::concat("in step ", std::to_string(duty.step), " of ", name);
}

std::vector<std::string> schedules_naming(OnCallSetup& setup, const std::string& user) {
  const std::set<std::string> ids = setup.people().ids_of(user);
  std::vector<std::string> names = setup.names(kScheduleKeys);
  std::erase_if(names,
                [&](const std::string& name) { return !schedule_names_any(setup, name, ids); });
  return names;
}

std::vector<Shift> backup_shifts(OnCallSetup& setup, const std::string& name, Schedule schedule,
                                 Interval range) {
  if (!setup.has_backup(name) || crdt::injected(crdt::Bug::kBackupIsNoDuty)) return {};
  schedule.is_of_next = true;
  return shifts_between(schedule, setup.peer().utc_offset, range.first, range.second);
}

Duties duties_in_schedule(OnCallSetup& setup, const std::string& name, const Schedule& schedule,
                          Interval range) {
  Duties duties;
  if (range.first >= range.second) return duties;
  const auto add = [&](Duty::Kind kind, const std::vector<Shift>& shifts) {
    for (const Shift& shift : shifts_by_person(shifts))
      duties.push_back({kind, name, 0, shift.people.front(), shift.start, shift.end});
  };
  add(Duty::Kind::kShift,
      shifts_between(schedule, setup.peer().utc_offset, range.first, range.second));
  add(Duty::Kind::kBackup, backup_shifts(setup, name, schedule, range));
  std::ranges::stable_sort(duties, {}, &Duty::start);
  return duties;
}

Duties duties_in_policy(OnCallSetup& setup, const std::string& name, Interval range) {
  const auto policy = name == kOperatorsTarget ? setup.policy_for(name) : setup.policy(name);
  Duties duties;
  std::set<std::string> seen;
  for (std::uint32_t step = 0; policy && step < policy->steps.size(); ++step) {
    for (const std::string& user : policy->steps[step].people) {
      if (!PersonId(user).is_person() || !seen.insert(user).second) continue;
      const auto end = std::min(range.second, setup.deactivation_of(user).value_or(range.second));
      if (range.first < end)
        duties.push_back({Duty::Kind::kStep, name, step + 1, user, range.first, end});
    }
  }
  return duties;
}

Duties duties_of(OnCallSetup& setup, const std::string& user, Interval range) {
  Duties duties;
  const auto add_own = [&](const Duties& all) {
    std::ranges::copy_if(all, std::back_inserter(duties),
                         [&](const Duty& one) { return one.person == user; });
  };
  for (const std::string& name : schedules_naming(setup, user))
    add_own(duties_in_schedule(setup, name, setup.schedule(name).value_or(Schedule()), range));
  for (const std::string& name : setup.names(kPolicyKeys)) {
    const auto names_user = [&](const PolicyStep& step) {
      return std::ranges::contains(step.people, user);
    };
    if (std::ranges::any_of(setup.policy(name).value_or(Policy()).steps, names_user))
      add_own(duties_in_policy(setup, name, range));
  }
  if (setup.people().profile(user).is_operator)
    add_own(duties_in_policy(setup, kOperatorsTarget, range));
  std::ranges::stable_sort(duties, {}, &Duty::start);
  return duties;
}

Duties uncovered_parts(OnCallSetup& setup, const Duties& duties) {
  Duties parts;
  for (const Duty& duty : duties) {
    auto times = common_times({{duty.start, duty.end}}, times_of(setup.absences(duty.person)));
    if (duty.kind == Duty::Kind::kStep && !times.empty()) {
      const Policy policy = setup.policy_for(duty.entry).value_or(Policy());
      if (duty.step > policy.steps.size()) continue;
      times = deserted_times(setup, policy.steps.at(duty.step - 1), std::move(times));
    }
    for (const auto& [start, end] : times)
      parts.push_back({duty.kind, duty.entry, duty.step, duty.person, start, end});
  }
  std::ranges::stable_sort(parts, {}, &Duty::start);
  return parts;
}

}  // namespace slack::oncall
