// Checks that a postmortem shows every paragraph that a peer has added, in the section that the
// command named. After a merge, the remaining incident must show it.
//
// Excused:
// - The paragraph's command was undone.
// - A lost disk held the only copy of a change to the incident, or to one that it was merged into.
#pragma once

#include <optional>

#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"
#include "simulation/incident/evidence.h"

namespace simulation {

// Starts from the recorded requests. check_incident_events() finds an acknowledged one without a
// record.
[[nodiscard]] std::optional<Failure> check_postmortems(const IncidentEvidence& evidence,
                                                       Coverage& coverage);

}  // namespace simulation
