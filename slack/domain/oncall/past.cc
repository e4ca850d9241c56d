#include "slack/domain/oncall/past.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <ranges>
#include <tuple>
#include <utility>

#include "crdt/document/path.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/oncall/duties.h"
#include "slack/domain/people/decoded_entries.h"
#include "slack/runtime/derived/derived.h"
#include "slack/runtime/feature/packed.h"

namespace slack::oncall {
namespace {

constexpr std::string_view kPastPath = "past";
constexpr std::string_view kCreatedPath = "created";

// It begins where the one before it ends.
struct RecordedShift {
  std::uint64_t micros = 0;
  std::vector<std::uint64_t> people{};  // Positions in RecordedPeriod::people.

  static auto fields(auto& self) { return std::tie(self.micros, self.people); }
};

struct RecordedPeriod {
  crdt::WallTime start{};
  crdt::WallTime end{};
  std::string zone{};
  People people{};  // "" stands for someone who has been erased.
  std::vector<RecordedShift> shifts{};
  std::vector<RecordedShift> shifts_of_next{};

  static auto fields(auto& self) {
    return std::tie(self.start, self.end, self.zone, self.people, self.shifts, self.shifts_of_next);
  }
};

using RecordedPast = std::map<std::string, RecordedPeriod>;  // By path.

RecordedPast read_past(const crdt::Document& document) {
  RecordedPast past;
  crdt::for_each_below(document, kPastPath, [&](const auto& path, auto leaves, auto) {
    const auto furthest = std::ranges::max_element(leaves, {}, [](const crdt::Leaf& one) {
      return std::pair(unpack<RecordedPeriod>(one.value).end, std::string_view(one.value));
    });
    past[std::string(path)] = unpack<RecordedPeriod>(furthest->value);
  });
  return past;
}

struct StoredPast {
  RecordedPast periods;
  crdt::WallTime created{};
};

StoredPast read_stored_past(const crdt::Document& document) {
  std::optional<crdt::WallTime> first;
  for (const crdt::Leaf& leaf : document.at(kCreatedPath))
    first = std::min(first.value_or(crdt::WallTime::max()), unpack<crdt::WallTime>(leaf.value));
  return {read_past(document), first.value_or(crdt::WallTime())};
}

// Takes the person at that position out of the time after the first `kept` microseconds.
void erase_after(std::vector<RecordedShift>& shifts, std::uint64_t position, std::uint64_t kept) {
  for (auto one = shifts.begin(); one != shifts.end(); ++one) {
    if (kept > 0 && kept < one->micros) {
      const RecordedShift first{kept, one->people};
      one->micros -= kept;
      one = shifts.insert(one, first);
    }
    if (kept == 0) std::erase(one->people, position);
    kept -= std::min(kept, one->micros);
  }
}

// Has "" too, if there is any past.
std::vector<std::string> people_in_past(const crdt::Document& document) {
  std::vector<std::string> people;
  for (const auto& [path, period] : read_past(document)) {
    people.emplace_back();
    people.append_range(period.people);
  }
  return people;
}

std::shared_ptr<const StoredPast> stored_past(OnCallSetup& setup, const std::string& name) {
  return users::decoded_document<&read_stored_past>(setup.reader(),
                                                    schedule_key(setup.reader(), name));
}

// A peer whose clock was ahead may have recorded times that are still to come. Those are left out.
std::vector<Shift> recorded_shifts(const std::vector<RecordedShift>& recorded, const People& ids,
                                   Interval range) {
  std::vector<Shift> shifts;
  for (const RecordedShift& one : recorded) {
    if (range.first >= range.second) break;
    const auto left = static_cast<std::uint64_t>((range.second - range.first).count());
    Shift& shift = shifts.emplace_back(
        range.first, range.first + std::chrono::microseconds(std::min(one.micros, left)), People());
    for (const std::uint64_t position : one.people) {
      if (position < ids.size() && !ids[position].empty()) shift.people.push_back(ids[position]);
    }
    range.first = shift.end;
  }
  return shifts;
}

RecordedPeriod period_of(Schedule& schedule, const ZoneLookup& zones, Interval range) {
  RecordedPeriod period{range.first, range.second, schedule.zone};
  for (const bool is_of_next : {false, true}) {
    schedule.is_of_next = is_of_next;
    for (const Shift& shift : shifts_between(schedule, zones, range.first, range.second)) {
      RecordedShift& one = (is_of_next ? period.shifts_of_next : period.shifts).emplace_back();
      one.micros = static_cast<std::uint64_t>((shift.end - shift.start).count());
      for (const std::string& user : shift.people) {
        const auto known = std::ranges::find(period.people, user);
        one.people.push_back(static_cast<std::uint64_t>(known - period.people.begin()));
        if (known == period.people.end()) period.people.push_back(user);
      }
    }
  }
  return period;
}

// It ends before the range does if more would not fit into a value. Returns "" if nothing fits.
std::string packed_period(Schedule& schedule, const ZoneLookup& zones, Interval range) {
  for (; range.first < range.second;
       range.second = range.first + (range.second - range.first) / 2) {
    std::string bytes = pack(period_of(schedule, zones, range));
    if (bytes.size() <= crdt::kValueBytesMax) return bytes;
  }
  return "";
}

}  // namespace

void add_past(OnCallSetup& setup, const std::string& name, Schedule& schedule) {
  const auto past = stored_past(setup, name);
  for (const RecordedPeriod& period : std::views::values(past->periods)) {
    People ids = period.people;
    for (std::string& user : ids) {
      if (!user.empty()) user = setup.people().id_of(user);
    }
    const Interval range{period.start, std::min(period.end, setup.peer().now)};
    schedule.past.append_range(recorded_shifts(period.shifts, ids, range));
    schedule.past_of_next.append_range(recorded_shifts(period.shifts_of_next, ids, range));
    if (schedule.layers.empty()) schedule.zone = period.zone;
  }
}

crdt::WallTime creation_of(OnCallSetup& setup, const std::string& name) {
  return stored_past(setup, name)->created;
}

std::vector<std::string> schedules_with_past(OnCallSetup& setup, const std::string& user) {
  const auto ids = user.empty() ? std::set{user} : setup.people().ids_of(user);
  std::set<std::string> candidates;
  for (const std::string& id : ids) {
    candidates.merge(
        names_with<documents::kSchedule.prefix, &people_in_past>(*setup.peer().documents, id));
  }
  const auto is_wanted = [&](const RecordedPeriod& period) {
    return user.empty() || std::ranges::find_first_of(ids, period.people) != ids.end();
  };
  std::vector<std::string> names;
  for (const std::string& first : candidates) {
    const auto past = stored_past(setup, first);
    if (std::ranges::any_of(std::views::values(past->periods), is_wanted))
      names.push_back(present_name(setup.reader(), kScheduleKeys, first));
  }
  return names;
}

std::function<void(crdt::Edit&)> past_record(OnCallSetup& setup, const std::string& name) {
  const auto past = stored_past(setup, name);
  const std::optional<Schedule> present = setup.schedule(name);
  if (!present && past->periods.empty() && !setup.incomplete())
    return [now = setup.peer().now](crdt::Edit& edit) { edit.write(kCreatedPath, pack(now)); };
  Schedule schedule = present.value_or(Schedule());
  add_past(setup, name, schedule);
  if (setup.incomplete()) return nullptr;
  const crdt::WallTime now = std::chrono::floor<std::chrono::seconds>(setup.peer().now);
  const std::int64_t last = now.time_since_epoch() / kPastPeriod;
  const std::int64_t first = std::max<std::int64_t>(last - kPastPeriodsKept, 0);
  std::map<std::string, std::string> values;  // By path. "" removes it.
  for (const auto& [path, period] : past->periods) {
    if (period.start < crdt::WallTime(first * kPastPeriod)) values[path] = "";
  }
  for (std::int64_t number = first; number <= last; ++number) {
    const crdt::WallTime start(number * kPastPeriod);
    const crdt::WallTime end = std::min<crdt::WallTime>(start + kPastPeriod, now);
    const std::string path = crdt::child_path(kPastPath, std::to_string(number));
    if (const auto known = past->periods.find(path);
        known == past->periods.end() || known->second.end < end)
      values[path] = packed_period(schedule, setup.peer().utc_offset, {start, end});
  }
  return [values = std::move(values)](crdt::Edit& edit) {
    for (const auto& [path, value] : values)
      value.empty() ? edit.remove(path) : edit.write(path, value);
  };
}

std::vector<std::string> schedules_affected_by(OnCallSetup& before, OnCallSetup& after,
                                               const std::vector<std::string>& entries) {
  std::set<std::string> affected;
  for (const std::string& entry : entries) {
    // No schedule can have a handle that has never had an entry.
    if (PersonId(after.people().id_of(entry)).is_local() &&
        before.reader().document(users::config_key_of(kPeopleKeys, entry)).empty())
      continue;
    std::set<std::string> ids = before.people().ids_of(entry);
    ids.merge(after.people().ids_of(entry));
    const auto differs = [&](const std::string& id) {
      return before.lists(id) != after.lists(id) ||
             before.deactivation_of(id) != after.deactivation_of(id) ||
             before.absences(id) != after.absences(id);
    };
    if (std::ranges::any_of(ids, differs)) affected.merge(ids);
  }
  if (affected.empty()) return {};
  return schedules_naming(before, affected);
}

void record_past(FeatureContext& context, const std::string& schedule) {
  OnCallSetup setup(context);
  if (const auto record = past_record(setup, schedule))
    context.update(schedule_key(setup.reader(), schedule), setup.peer().now, record);
}

void record_past_of(FeatureContext& context, const std::string& user) {
  OnCallSetup setup(context);
  for (const std::string& name : schedules_naming(setup, user)) record_past(context, name);
}

void erase_past_of(crdt::Edit& edit, const std::string& person, crdt::WallTime since) {
  for (auto& [path, period] : read_past(edit.document())) {
    if (period.end <= since || !std::ranges::contains(period.people, person)) continue;
    const auto position = static_cast<std::uint64_t>(std::ranges::find(period.people, person) -
                                                     period.people.begin());
    const auto kept =
        static_cast<std::uint64_t>((std::max(since, period.start) - period.start).count());
    erase_after(period.shifts, position, kept);
    erase_after(period.shifts_of_next, position, kept);
    if (std::string bytes = pack(period); bytes.size() <= crdt::kValueBytesMax)
      edit.write(path, std::move(bytes));
  }
}

}  // namespace slack::oncall
