// Checks that every request of the incident workload had one effect, and that the events say so.
#pragma once

#include <optional>

#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"
#include "simulation/incident/evidence.h"

namespace simulation {

// Returns the first violation. `coverage` counts the cases checked and the exceptions applied.
[[nodiscard]] std::optional<Failure> check_incident_events(const IncidentEvidence& evidence,
                                                           Coverage& coverage);

}  // namespace simulation
