// The overrides that people add to a schedule. They are in the document at schedule_key().
// Each change is audited, and the schedule's team is told of one by someone else.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/oncall/setup.h"

namespace slack::oncall {

// The detail of a Decision about an override or a swap.
struct ShiftDecision {
  crdt::WallTime start;
  crdt::WallTime end;
  std::string person;      // Whom it puts on call or releases. May be empty.
  std::string replaces{};  // As in Override.
  std::string accepted{};  // The id of the swap, if it accepts one.

  static auto fields(auto& self) {
    return std::tie(self.start, self.end, self.person, self.replaces, self.accepted);
  }
};

[[nodiscard]] std::vector<Override> stored_overrides(const crdt::Document& document);

// Returns the `despite` of an override that is about to be added.
[[nodiscard]] std::vector<std::string> absences_waived_by(OnCallSetup& setup, const Override& one);

// The override wins over all that this peer has. Repeating its id changes nothing. The error is for
// the user.
[[nodiscard]] crdt::Result<void> add_override(FeatureContext& context, const std::string& schedule,
                                              Override added);
// Returns false if the change could not be stored.
[[nodiscard]] bool remove_override(FeatureContext& context, const std::string& schedule,
                                   const std::string& id, const std::string& actor);
// Removes the person's overrides, also the past ones.
void erase_overrides_of(crdt::Edit& edit, const std::string& person);

}  // namespace slack::oncall
