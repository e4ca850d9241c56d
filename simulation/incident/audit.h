// Checks the incident workload on the healed cluster.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"
#include "simulation/incident/workload.h"

namespace simulation {

// Waits for the last reminders, and then until the checks pass or time runs out. `pass` runs the
// cluster for some time. REQUIRES at least one peer.
[[nodiscard]] std::optional<Failure> audit_incidents(IncidentWorkload& workload,
                                                     const std::vector<NodeIndex>& peers,
                                                     const std::function<void(Duration)>& pass,
                                                     Coverage& coverage);

// Returns a failure if two peers show different histories.
[[nodiscard]] std::optional<Failure> compare_histories(const IncidentEvidence& one,
                                                       const IncidentEvidence& other,
                                                       Coverage& coverage);

}  // namespace simulation
