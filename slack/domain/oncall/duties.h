// Why and when each person can be paged. Lists, calendars, previews and notices all read it here.
//
// A *duty* is a shift, being the backup of a schedule, or being named in a step of a policy. The
// *planned* duties are those that people would have if nobody were away. A person *leaves* the
// planned duties during their absence, unless a colleague has accepted cover. One that they leave
// and that nobody stands in for is *uncovered*.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/oncall/setup.h"

namespace slack::oncall {

struct Duty {
  enum class Kind : std::uint8_t { kShift, kBackup, kStep };  // Notices store these numbers.

  Kind kind = Kind::kShift;
  std::string entry;       // A schedule. For kStep, a policy or kOperatorsTarget.
  std::uint32_t step = 0;  // For kStep, the first one that names the person, from 1.
  std::string person{};
  crdt::WallTime start{};
  crdt::WallTime end{};

  static auto fields(auto& self) {
    return std::tie(self.kind, self.entry, self.step, self.person, self.start, self.end);
  }

  [[nodiscard]] std::string_view family() const {
    return kind == Kind::kStep ? kPolicyKeys : kScheduleKeys;
  }
};

using Duties = std::vector<Duty>;

[[nodiscard]] std::string_view name_of(Duty::Kind kind);
// Returns plain text that follows "you are", such as "backup for Payments".
[[nodiscard]] std::string duty_text(OnCallSetup& setup, const Duty& duty);

// Takes a person's id, or all ids of some people.
[[nodiscard]] std::vector<std::string> schedules_naming(OnCallSetup& setup,
                                                        const std::string& user);
[[nodiscard]] std::vector<std::string> schedules_naming(OnCallSetup& setup,
                                                        const std::set<std::string>& ids);
// Returns the shifts of the schedule's backups, or none if no policy notifies them.
[[nodiscard]] std::vector<Shift> backup_shifts(OnCallSetup& setup, const std::string& name,
                                               Schedule schedule, Interval range);

// These return the parts of duties that lie within the range, by their start. `schedule` is a
// result of OnCallSetup::schedule() or complete().
[[nodiscard]] Duties duties_in_schedule(OnCallSetup& setup, const std::string& name,
                                        const Schedule& schedule, Interval range);
[[nodiscard]] Duties duties_in_policy(OnCallSetup& setup, const std::string& name, Interval range);
[[nodiscard]] Duties duties_of(OnCallSetup& setup, const std::string& user, Interval range);

[[nodiscard]] Duties planned_duties_of(OnCallSetup& setup, const std::string& user, Interval range);
[[nodiscard]] Duties left_in_schedule(OnCallSetup& setup, const std::string& name,
                                      const Schedule& schedule, Interval range);
[[nodiscard]] Duties uncovered_in_schedule(OnCallSetup& setup, const std::string& name,
                                           const Schedule& schedule, Interval range);

// Returns the parts of the steps among `duties` in which all of the step's people are away.
[[nodiscard]] Duties uncovered_steps(OnCallSetup& setup, const Duties& duties);

// Returns the end of a shift or a backup duty that a range may have cut off, or nothing if it lasts
// for another year.
[[nodiscard]] std::optional<crdt::WallTime> real_end_of(OnCallSetup& setup, const Duty& duty);

}  // namespace slack::oncall
