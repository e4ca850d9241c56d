// Finds the people whom a change leaves on call without a way to page them.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/changes/proposal.h"

namespace slack::changes {

// Adds a text for each such person in a schedule or a policy, unless that was so before. It
// starts with the entry's JSON path. Marking someone as left does not count.
void add_newly_unpageable(work::Steps& steps, Proposal& proposal, std::vector<std::string>& texts);
// Returns those for a change of the peer's settings to `next`.
[[nodiscard]] std::vector<std::string> newly_unpageable(const PeerView& peer,
                                                        const AppSettings& next);

}  // namespace slack::changes
