// Selects playbooks, and keeps their tasks with the holders of their roles.
#pragma once

#include <string>
#include <string_view>

#include "slack/domain/incident/change/draft.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

// `reason` is markup that completes "because". It is empty if a person has asked.
void run_playbook(Draft& draft, const RunPlaybook& run, const std::string& reason = {});
// Runs the playbooks without `match` that list the severity.
void run_playbooks_of(Draft& draft, std::string_view severity);

// Runs the playbooks that `match` selects, and passes on the tasks of roles. Call it after all
// other changes of a draft, so that no playbook runs for a state between two of them.
void follow_playbooks(Draft& draft);
// The same, even if the draft has no event that could matter.
void follow_playbooks_now(Draft& draft);
// The same for the states that no single change has made, as after a partition. It also corrects
// what playbooks have done for lack of another peer's changes.
void catch_up_with_playbooks(FeatureContext& context, const ChannelId& id,
                             const Settings& settings);

}  // namespace slack::incident
