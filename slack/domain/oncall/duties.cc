#include "slack/domain/oncall/duties.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <ranges>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/oncall/overrides.h"
#include "slack/domain/oncall/past.h"
#include "slack/domain/oncall/teams.h"
#include "slack/domain/people/decoded_entries.h"
#include "slack/runtime/derived/derived.h"

namespace slack::oncall {
namespace {

std::vector<std::string> people_in_overrides(const crdt::Document& document) {
  std::vector<std::string> people;
  for (const Override& one : stored_overrides(document)) people.push_back(one.person);
  return people;
}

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

// Returns when someone is on call, from the first of the times to the last. REQUIRES times.
std::vector<Interval> staffed_times(OnCallSetup& setup, const Schedule& schedule,
                                    const std::vector<Interval>& times) {
  std::vector<Interval> staffed;
  for (const Shift& shift : shifts_between(schedule, setup.peer().utc_offset, times.front().first,
                                           times.back().second)) {
    if (!shift.people.empty()) staffed.emplace_back(shift.start, shift.end);
  }
  return staffed;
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
    times = times_without(times,
                          staffed_times(setup, setup.schedule(name).value_or(Schedule()), times));
  }
  return times;
}

// `times_in` returns the parts of a duty to keep.
Duties parts_of_duties(const Duties& duties, const auto& times_in) {
  Duties parts;
  for (const Duty& duty : duties) {
    for (const auto& [start, end] : times_in(duty))
      parts.push_back({duty.kind, duty.entry, duty.step, duty.person, start, end});
  }
  std::ranges::stable_sort(parts, {}, &Duty::start);
  return parts;
}

// `schedule_of` takes a name.
Duties own_duties(OnCallSetup& setup, const std::string& user, Interval range,
                  const std::vector<std::string>& schedules, const auto& schedule_of) {
  Duties duties;
  const auto add_own = [&](const Duties& all) {
    std::ranges::copy_if(all, std::back_inserter(duties),
                         [&](const Duty& one) { return one.person == user; });
  };
  for (const std::string& name : schedules)
    add_own(duties_in_schedule(setup, name, schedule_of(name), range));
  std::set<std::string> words = setup.people().words_for(user);
  words.merge(Teams(setup).with_member(user));
  for (const std::string& name : entries_naming(setup.reader(), kPolicyKeys, words)) {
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
  return schedules_naming(setup, setup.people().ids_of(user));
}

std::vector<std::string> schedules_naming(OnCallSetup& setup, const std::set<std::string>& ids) {
  users::SharedReader& reader = setup.reader();
  std::set<std::string> names(std::from_range, reader.naming(kScheduleKeys, ids));
  if (DocumentReader* documents = setup.peer().documents) {
    for (const std::string& id : ids) {
      for (const std::string& first :
           names_with<documents::kSchedule.prefix, &people_in_overrides>(*documents, id))
        names.insert(present_name(reader, kScheduleKeys, first));
    }
  }
  std::erase_if(names, [&](const std::string& name) {
    return !reader.has(kScheduleKeys, name) || !schedule_names_any(setup, name, ids);
  });
  return {names.begin(), names.end()};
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
  std::vector<std::string> names = schedules_naming(setup, user);
  const bool looks_back = range.first < std::chrono::floor<std::chrono::seconds>(setup.peer().now);
  for (std::string& name : looks_back ? schedules_with_past(setup, user) : People()) {
    if (!std::ranges::contains(names, name)) names.push_back(std::move(name));
  }
  return own_duties(setup, user, range, names, [&](const std::string& name) {
    Schedule schedule = setup.schedule(name).value_or(Schedule());
    if (looks_back) add_past(setup, name, schedule);
    return schedule;
  });
}

Duties planned_duties_of(OnCallSetup& setup, const std::string& user, Interval range) {
  return own_duties(setup, user, range, schedules_naming(setup, user),
                    [&](const std::string& name) {
                      return setup.schedule(name).value_or(Schedule()).as_planned();
                    });
}

Duties left_in_schedule(OnCallSetup& setup, const std::string& name, const Schedule& schedule,
                        Interval range) {
  Interval away{range.second, range.first};  // From the first absence in the range to the last.
  for (const Absence& one : schedule.away | std::views::values | std::views::join) {
    if (one.end <= range.first || range.second <= one.start) continue;
    away.first = std::min(away.first, std::max(one.start, range.first));
    away.second = std::max(away.second, std::min(one.end, range.second));
  }
  if (away.first >= away.second) return {};
  return parts_of_duties(
      duties_in_schedule(setup, name, schedule.as_planned(), away), [&](const Duty& duty) {
        return common_times({{duty.start, duty.end}}, schedule.times_away(duty.person));
      });
}

Duties uncovered_in_schedule(OnCallSetup& setup, const std::string& name, const Schedule& schedule,
                             Interval range) {
  Schedule actual = schedule;
  return parts_of_duties(left_in_schedule(setup, name, schedule, range), [&](const Duty& duty) {
    const std::vector<Interval> times{{duty.start, duty.end}};
    actual.is_of_next = duty.kind == Duty::Kind::kBackup;
    return times_without(times, staffed_times(setup, actual, times));
  });
}

Duties uncovered_steps(OnCallSetup& setup, const Duties& duties) {
  return parts_of_duties(duties, [&](const Duty& duty) -> std::vector<Interval> {
    auto times = common_times({{duty.start, duty.end}}, times_of(setup.absences(duty.person)));
    if (duty.kind != Duty::Kind::kStep || times.empty()) return {};
    const Policy policy = setup.policy_for(duty.entry).value_or(Policy());
    if (duty.step > policy.steps.size()) return {};
    return deserted_times(setup, policy.steps.at(duty.step - 1), std::move(times));
  });
}

std::optional<crdt::WallTime> real_end_of(OnCallSetup& setup, const Duty& duty) {
  Schedule schedule = setup.schedule(duty.entry).value_or(Schedule());
  schedule.is_of_next = duty.kind == Duty::Kind::kBackup;
  // Short turns make a long range expensive, and do not need it.
  for (const int days : {8, 366}) {
    const crdt::WallTime last = duty.end + std::chrono::days(days);
    const auto later = shifts_of(duty.person, schedule, setup.peer().utc_offset, duty.end, last);
    if (later.empty() || later.front().start > duty.end) return duty.end;
    if (later.front().end < last) return later.front().end;
  }
  return std::nullopt;
}

}  // namespace slack::oncall
