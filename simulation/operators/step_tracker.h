// Schedules the attempts of a plan's operator steps until each is done. Steps are identified by
// their index in the plan.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "simulation/cluster/cluster.h"
#include "simulation/core/scheduler.h"
#include "simulation/plan/plan.h"

namespace simulation {

class StepTracker {
 public:
  struct State {
    std::size_t tries = 0;
    bool done = false;
    std::string last_error{};  // Why the last attempt failed.
    bool repeated = false;     // The step was done once, but its effect was lost.
  };

  // `attempt` must lead to one call of done() or retry().
  StepTracker(const Plan& plan, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
              std::function<void(std::size_t step)> attempt);

  void schedule();
  void done(std::size_t step);
  void retry(std::size_t step, const std::string& why);
  // Starts a step that is done from the beginning.
  void repeat(std::size_t step);
  // Call this after healing. It shortens the pauses between retries.
  void expedite() { expedited_ = scheduler_.now(); }

  [[nodiscard]] const State& state(std::size_t step) const { return states_[step]; }
  // Returns the serving peer for the step's next attempt.
  [[nodiscard]] NodeIndex peer_for(std::size_t step) const;
  // Returns the machine that a membership change is about.
  [[nodiscard]] NodeIndex machine_of(std::size_t step) const;
  // Returns random numbers that differ for each attempt of each step.
  [[nodiscard]] RandomStream random_for(std::size_t step, const char* purpose) const;

  [[nodiscard]] bool expedited() const { return expedited_.has_value(); }
  // Whether the cluster has been healed long enough for every change to reach every peer.
  [[nodiscard]] bool fully_propagated() const;
  [[nodiscard]] bool idle() const { return open_ == 0; }
  // Describes the unfinished steps and their last errors.
  [[nodiscard]] std::string unfinished_steps() const;

 private:
  const Plan& plan_;
  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  std::function<void(std::size_t step)> attempt_;
  RandomStream random_;
  std::vector<State> states_;
  std::size_t open_ = 0;
  std::optional<Time> expedited_;  // When expedite() was called.
};

}  // namespace simulation
