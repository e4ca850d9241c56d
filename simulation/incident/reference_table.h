// The second half of the reference fold: computes a model's rows, and compares a result with them.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "simulation/incident/reference_facts.h"

namespace simulation {

// Returns how `result`, the body of GET /models/NAME, differs from the fold of `facts`, or an empty
// string. Allows only the rounding and estimation errors that docs/guides/reports.md states.
[[nodiscard]] std::string wrong_result(const ReferenceFacts& facts, const std::string& name,
                                       const nlohmann::json& result);

}  // namespace simulation
