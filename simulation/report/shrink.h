// Removes the parts of a failing plan that its failure does not need.
//
// It removes channels first, then users, faults and nodes, then single commands, and then
// simplifies what remains. Each pass tries halves before quarters. A smaller plan counts only if it
// fails with the same kind and property. If it does not, it is retried with other seeds, which
// change its delays but not its steps.
//
// See Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input", 2002.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "simulation/core/failure.h"
#include "simulation/plan/plan.h"

namespace simulation {

// The failure of each plan, if any.
using Failures = std::vector<std::optional<Failure>>;
using Try = std::function<Failures(const std::vector<Plan>&)>;

struct Shrunk {
  Plan plan;
  Failure failure;
  std::uint64_t tries = 0;
};

inline constexpr std::uint64_t kTriesMax = 4'000;  // Takes a few minutes. More tries gain little.

// Passes up to `at_once` plans to each call of `attempt`. The result does not depend on `at_once`.
// REQUIRES that `plan` fails with `failure`.
[[nodiscard]] Shrunk shrink(const Plan& plan, const Failure& failure, const Try& attempt,
                            std::size_t at_once = 1);

}  // namespace simulation
