// Why and when each person can be paged. Lists, calendars, previews and notices all read it here.
//
// A *duty* is a shift, being the backup of a schedule, or being named in a step of a policy. An
// absence removes no duty. One that nobody takes over is *uncovered*.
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

[[nodiscard]] std::vector<std::string> schedules_naming(OnCallSetup& setup,
                                                        const std::string& user);
// Returns the shifts of the schedule's backups, or none if no policy notifies them.
[[nodiscard]] std::vector<Shift> backup_shifts(OnCallSetup& setup, const std::string& name,
                                               Schedule schedule, Interval range);

// These return the parts of duties that lie within the range, by their start. `schedule` is a
// result of OnCallSetup::schedule() or complete().
[[nodiscard]] Duties duties_in_schedule(OnCallSetup& setup, const std::string& name,
                                        const Schedule& schedule, Interval range);
[[nodiscard]] Duties duties_in_policy(OnCallSetup& setup, const std::string& name, Interval range);
[[nodiscard]] Duties duties_of(OnCallSetup& setup, const std::string& user, Interval range);

// Returns the parts in which the person is away. A step is covered while it has someone else.
[[nodiscard]] Duties uncovered_parts(OnCallSetup& setup, const Duties& duties);

}  // namespace slack::oncall
