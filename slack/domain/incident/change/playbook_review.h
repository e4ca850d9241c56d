// Corrects what playbooks have done for lack of another peer's changes, to what one peer would have
// done. Neither function changes anything if no change was lacking.
#pragma once

#include "slack/domain/incident/change/draft.h"

namespace slack::incident {

// Restores the tasks of a playbook that both sides have run, and one of them has undone.
void keep_unseen_runs(Draft& draft);

// Decides again who gets the tasks that follow the on-call or a role.
void review_derived_assignees(Draft& draft);

}  // namespace slack::incident
