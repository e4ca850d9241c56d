// `muster-sim --days` and `--story`: runs, reports and shrinks long simulations.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "crdt/base/result.h"
#include "simulation/cli/arguments.h"

namespace simulation {

// Returns whether all promises were kept. The seeds run in worker processes of `program`.
[[nodiscard]] crdt::Result<bool> run_long(const Arguments& arguments, const std::string& program);

// A worker's part. Returns one line.
[[nodiscard]] std::string answer_long_request(const nlohmann::json& request);

}  // namespace simulation
