// Who is on call. Paging, the console and the calendar feed all get their answer here.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/oncall/entries/schedule.h"

namespace slack::oncall {

inline constexpr std::chrono::days kLookAhead{70};

// Returns shifts that cover [from, to) without gaps. Neighbors have different people.
// REQUIRES from < to.
[[nodiscard]] std::vector<Shift> shifts_between(const Schedule& schedule, const ZoneLookup& zones,
                                                crdt::WallTime from, crdt::WallTime to);

// Returns each person's unbroken times on call, by their start. Each has one person.
[[nodiscard]] std::vector<Shift> shifts_by_person(const std::vector<Shift>& shifts);
// Returns those of one person in [from, to).
[[nodiscard]] std::vector<Shift> shifts_of(const std::string& person, const Schedule& schedule,
                                           const ZoneLookup& zones, crdt::WallTime from,
                                           crdt::WallTime to);

// Returns the times in [from, to) at which `leaver` would be on call, or someone who stands in for
// them, had they not been deactivated. Each names the people who are on call instead.
// REQUIRES from < to.
[[nodiscard]] std::vector<Shift> turns_left_by(const std::string& leaver, const Schedule& schedule,
                                               const ZoneLookup& zones, crdt::WallTime from,
                                               crdt::WallTime to);

struct CurrentShift {
  People people;
  std::optional<crdt::WallTime> until;  // Absent if nothing changes within kLookAhead.
  People next{};                        // Who is on call from then on.
};

[[nodiscard]] CurrentShift shift_at(const Schedule& schedule, const ZoneLookup& zones,
                                    crdt::WallTime time);

}  // namespace slack::oncall
