// Shrink: takes out of a failing plan what the failure does not need.
//
// Shape    channels first, then people, faults and nodes, then single commands, then what is left
//          of each; each round tries halves before quarters. A smaller plan counts only if it fails
//          in the same way (kind and property). Where it does not, it is tried with other delays:
//          its options then name another seed, which its lines do not depend on.
// Source   Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input", 2002.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "simulation/core/failure.h"
#include "simulation/plan/plan.h"

namespace simulation {

// What each plan's run proves wrong, if anything.
using Failures = std::vector<std::optional<Failure>>;
using Try = std::function<Failures(const std::vector<Plan>&)>;

struct Shrunk {
  Plan plan;
  Failure failure;
  std::uint64_t tries = 0;
};

inline constexpr std::uint64_t kTriesMax = 4'000;  // Some minutes; further ones gain little.

// Gives `attempt` up to `at_once` plans; what comes out does not depend on how many. REQUIRES that
// `plan` fails as `failure` says.
[[nodiscard]] Shrunk shrink(const Plan& plan, const Failure& failure, const Try& attempt,
                            std::size_t at_once = 1);

}  // namespace simulation
