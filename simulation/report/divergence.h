// Finds the point at which a run's stores first diverged.
//
// It is the first of these that exists:
// 1. Among the fields that differ between stores at the end, the one that has differed longest
//    without interruption.
// 2. The first value that was removed from a store and not replaced.
// 3. The first value that a node lost in a restart.
// 4. The field that differed longest before the stores agreed.
//
// Idempotency markers count only in 1, and only if nothing else differs. Intents to call Slack do
// not count in 2 and 3.
#pragma once

#include <optional>
#include <string>

#include "simulation/core/diagram.h"

namespace simulation {

struct Divergence {
  Time at{};
  std::string why;
  std::string field;
  std::string left;  // Labels the value with a node and perhaps a time: "node a".
  std::string left_value;
  std::string right;
  std::string right_value;
};

[[nodiscard]] std::optional<Divergence> first_divergence(const Diagram& diagram);

}  // namespace simulation
