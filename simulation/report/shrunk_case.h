// Turns a failing plan into a test file for tests/simulation.
//
// The file has the plan's description as a comment, its text as a string, and one test that expects
// the plan to pass. That test fails until the bug is fixed, and is then a regression test.
#pragma once

#include <string>

#include "simulation/core/failure.h"
#include "simulation/plan/plan.h"

namespace simulation {

[[nodiscard]] std::string test_of(const Plan& plan, const Failure& failure);

}  // namespace simulation
