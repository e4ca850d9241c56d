// What a change does to the entries and stored things that refer to what it changes.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "slack/domain/changes/proposal.h"

namespace slack::changes {

// Refuses a change that leaves a required name without its entry, or that lets a new person inherit
// from a deleted one. A name that already lacks its entry is no reason, so a dump always applies.
[[nodiscard]] crdt::Result<void> admit_references(Proposal& proposal);

[[nodiscard]] std::vector<std::string> reference_warnings(Proposal& proposal);

// Returns the deleted entries that are still in use, each with a text such as "the policy web and 2
// overrides". `uses` are those that only a scan of the alerts finds.
[[nodiscard]] std::map<EntryId, std::string> deleted_in_use(Proposal& proposal,
                                                            std::vector<oncall::StoredUse> uses);

// Takes a created entry. Returns whether it gets the overrides or swaps of a deleted schedule.
[[nodiscard]] bool inherits_shifts(Proposal& proposal, const EntryId& entry);

}  // namespace slack::changes
