// The overrides that people add to a schedule. They are in the document at schedule_key().
#pragma once

#include <string>
#include <vector>

#include "slack/domain/oncall/schedule.h"
#include "slack/runtime/feature/context.h"

namespace slack::oncall {

[[nodiscard]] std::vector<Override> stored_overrides(const crdt::Document& document);

// The override wins over all that this peer has. Repeating its id changes nothing. The error is for
// the user.
[[nodiscard]] crdt::Result<void> add_override(FeatureContext& context, const std::string& schedule,
                                              Override added);
// Returns false if the change could not be stored.
[[nodiscard]] bool remove_override(FeatureContext& context, const std::string& schedule,
                                   const std::string& id);

}  // namespace slack::oncall
