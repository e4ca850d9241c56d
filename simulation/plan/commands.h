// Draws the task commands of a plan.
//
// Users do not wait for an answer before their next command. Each new task has a unique text, so a
// command that is applied twice is visible. Some commands come in bursts, in which several users
// change one task within a second on different peers.
#pragma once

#include <vector>

#include "simulation/plan/plan.h"

namespace simulation {

[[nodiscard]] std::vector<Command> draw_commands(const Options& options);

}  // namespace simulation
