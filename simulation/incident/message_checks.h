// Checks what the incident workload left in Slack: notices, DMs, reminders and summaries.
//
// 1. Slack shows as many notices and DMs as the events and the remaining conflicts require.
// 2. Each condition that still holds had its reminder. No notice or reminder is in two messages.
// 3. A declared public incident has one current summary, and other incidents have none.
//
// Excused:
// - A duplicate, if its sender lacked the first sender's intent during a fault or within 40 s of
//   one, or if Slack refused the search after a post with an unknown result.
// - A missing reminder that only one owner knew, if that owner found another's in the channel.
// - A reminder with a task's previous text, if its sender lacked the edit, and the edit was signed
//   no later than another change to the task. Such an edit does not make a new reminder due.
// - A DM or channel that Slack refused, and lines that a full digest leaves out.
// - Counts and reminders of a merged incident, or of one that lost the only copy of a change. If
//   the notice record was lost, an extra or outdated summary may remain.
#pragma once

#include <optional>

#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"
#include "simulation/incident/evidence.h"

namespace simulation {

// Returns the first violation. `coverage` counts the cases checked and the exceptions applied.
// REQUIRES that all reminders are due.
[[nodiscard]] std::optional<Failure> check_incident_messages(const IncidentEvidence& evidence,
                                                             Coverage& coverage);

}  // namespace simulation
