// Checks the replicated directory of users against the profiles in the fake Slack.
#pragma once

#include <optional>

#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"
#include "simulation/incident/evidence.h"

namespace simulation {

// Entries are true and rarely written, and every participant of an open incident has one.
[[nodiscard]] std::optional<Failure> check_people(const IncidentEvidence& evidence,
                                                  Coverage& coverage);

}  // namespace simulation
