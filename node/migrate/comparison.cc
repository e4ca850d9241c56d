#include "node/migrate/comparison.h"

#include <algorithm>
#include <array>
#include <map>

#include "node/os/time_zone.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/oncall/entries/shifts.h"

namespace node::migrate {
namespace {

// The number of shifts by person, first theirs and then ours.
using ShiftCounts = std::array<std::map<std::string, int>, 2>;

std::set<std::string> on_duty(const std::map<std::string, int>& counts) {
  std::set<std::string> people;
  for (const auto& [person, count] : counts) {
    if (count > 0) people.insert(person);
  }
  return people;
}

}  // namespace

void Rendering::add(std::optional<crdt::WallTime> start, std::optional<crdt::WallTime> end,
                    const std::string& person) {
  if (start && end) shifts.push_back({{*start, *end}, person});
  is_readable &= start && end;
}

std::vector<Difference> differences(const slack::oncall::Schedule& schedule,
                                    const Rendering& rendering) {
  const Interval range = rendering.range;
  std::map<crdt::WallTime, ShiftCounts> changes;
  const auto add = [&](std::size_t side, Interval time, const std::string& person) {
    time = {std::max(time.first, range.first), std::min(time.second, range.second)};
    if (time.first >= time.second) return;
    ++changes[time.first].at(side)[person];
    --changes[time.second].at(side)[person];
  };
  for (const RenderedShift& shift : rendering.shifts) add(0, shift.time, shift.person);
  for (const auto& shift : shifts_between(schedule, utc_offset_of, range.first, range.second)) {
    for (const std::string& person : shift.people)
      add(1, {shift.start, shift.end}, std::string(slack::PersonId(person).name()));
  }
  std::vector<Difference> found;
  ShiftCounts counts;
  Difference current{{range.first, range.first}, {}, {}};
  for (const auto& [time, change] : changes) {
    for (std::size_t side = 0; side < counts.size(); ++side) {
      for (const auto& [person, by] : change.at(side)) counts.at(side)[person] += by;
    }
    Difference next{{time, time}, on_duty(counts[0]), on_duty(counts[1])};
    if (next.theirs == current.theirs && next.ours == current.ours) continue;
    current.time.second = time;
    if (current.theirs != current.ours) found.push_back(std::move(current));
    current = std::move(next);
  }
  return found;
}

}  // namespace node::migrate
