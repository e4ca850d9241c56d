// Replaces the operator key, as `muster keys rotate operator` does. From then on, operators watch
// the rosters, approve the peers that are reported, and repeat the removals that are void.
#pragma once

#include <optional>

#include "simulation/operators/state_steps.h"
#include "simulation/operators/step_context.h"

namespace simulation {

class RotationSteps {
 public:
  RotationSteps(const StepContext& run, OperatorKeys& keys, StateSteps& states)
      : run_(run), keys_(keys), states_(states) {}

  void rotate(std::size_t step);
  // Call this after healing, which can reveal what a replaced key has signed.
  void expedite();

  // Whether no roster has needed a decision for long enough that none will.
  [[nodiscard]] bool settled() const { return !busy_until_ || run_.scheduler.now() > *busy_until_; }

 private:
  void submit(std::size_t step, NodeIndex peer, const nlohmann::json& entries);
  void stay_alert();
  void watch();
  void decide(NodeIndex peer, const nlohmann::json& roster);

  const StepContext& run_;
  OperatorKeys& keys_;
  StateSteps& states_;
  std::optional<Time> busy_until_;  // Absent before the first rotation.
};

}  // namespace simulation
