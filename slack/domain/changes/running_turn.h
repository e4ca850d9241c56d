// Finds out whether a change replaces someone who is on call now, and how it could avoid that.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/changes/proposal.h"

namespace slack::changes {

// Adds a sentence without its period for each schedule in which others would be on call now, or
// have a running turn. It has the entries of `edits` that keep that turn, if there are any.
void add_on_call_changes(work::Steps& steps, Proposal& proposal, std::vector<std::string>& texts);

}  // namespace slack::changes
