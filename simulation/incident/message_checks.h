// Checks what the incident workload left in Slack: notices, DMs, reminders and summaries.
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
