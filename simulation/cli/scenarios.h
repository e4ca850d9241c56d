// muster-sim --scenario, with and without --explore, and muster-sim --pairs.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "simulation/cli/arguments.h"

namespace simulation {

// Returns whether the scenario has passed. Fails if it cannot be run. `program` starts the workers.
[[nodiscard]] crdt::Result<bool> run_scenario_file(const Arguments& arguments,
                                                   const std::string& program);

// Returns whether no pair has failed or is silently different. Fails if the filter selects none.
[[nodiscard]] crdt::Result<bool> run_pairs(const Arguments& arguments, const std::string& program);

// Runs one variation or pair in a worker, and returns its outcome as one line of JSON.
[[nodiscard]] std::string answer_scenario_request(const nlohmann::json& request);

}  // namespace simulation
