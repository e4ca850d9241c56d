// Rotates the cluster secret, and changes a value that is sealed with it.
#pragma once

#include "simulation/operators/step_context.h"

namespace simulation {

void rotate_secret_step(const StepContext& run, std::size_t step);
void seal_step(const StepContext& run, std::size_t step);

}  // namespace simulation
