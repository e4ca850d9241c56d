// Does what one playbook says. playbooks.h decides when.
//
// The ids of a playbook's tasks and of its page depend only on the playbook and the incident. If
// both sides of a partition run it, they therefore make the same ones.
#pragma once

#include <string>

#include "slack/domain/incident/change/draft.h"

namespace slack::incident {

[[nodiscard]] FieldId playbook_flag(const Playbook& playbook);
[[nodiscard]] std::string preset_task_id(const Playbook& playbook, const PresetTask& preset);

// Whether it has run, and has not been withdrawn.
[[nodiscard]] bool has_playbook_run(Draft& draft, const Playbook& playbook);
// `reason` is as for run_playbook().
void start_playbook(Draft& draft, const Playbook& playbook, const std::string& reason);
// Does the parts of its run that have been waiting for the incident's service or labels.
void complete_playbook(Draft& draft, const Playbook& playbook);

// Whether the draft sets the service, whose on-call then gets the tasks that nobody has in hand.
[[nodiscard]] bool changes_service(const Draft& draft);

}  // namespace slack::incident
