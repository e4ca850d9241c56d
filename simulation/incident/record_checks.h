// Checks the incidents that follow one another in a channel, and corrections to their records.
#pragma once

#include <optional>

#include "simulation/incident/event_checks.h"

namespace simulation {

[[nodiscard]] std::optional<Failure> check_incident_records(const IncidentEvidence& evidence,
                                                            Coverage& coverage);

}  // namespace simulation
