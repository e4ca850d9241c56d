// Checks that every request of the incident workload had one effect, and that the events say so.
//
// 1. An acknowledged request has events that fit its verb. Each task and note exists once.
// 2. All peers show one history, with each request after those that its peer had applied.
// 3. The last event for each field has the stored value, or one of the values in conflict.
//
// Excused:
// - Two peers applied a request before either had the other's idempotency marker. A field may have
//   its value from the second handling, and an `undo` may revert a different change on each peer.
// - A lost disk held the only copy of a change. The request may be missing; 2 and 3 are skipped.
// - A command reached a new channel before the peer knew its incident. 2 and 3 are skipped.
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
