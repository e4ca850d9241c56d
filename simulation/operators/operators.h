// Performs a plan's operator steps through the admin API, as the `muster` commands do.
//
// A step goes to one serving peer. After a refusal or a timeout, it is retried on the next peer a
// few seconds later, until it succeeds. After healing, the joins and removals that no member knows
// are repeated, and every step must complete.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "simulation/operators/access_steps.h"
#include "simulation/operators/file_steps.h"
#include "simulation/operators/join_steps.h"
#include "simulation/operators/rotation_steps.h"
#include "simulation/operators/state_steps.h"
#include "simulation/operators/step_context.h"
#include "simulation/operators/step_tracker.h"

namespace simulation {

class Operators {
 public:
  Operators(const Plan& plan, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
            OperatorChecker& checker, AdminClient& admin, OperatorHooks hooks);

  void schedule() { steps_.schedule(); }

  // Call this after healing. It repeats the lost steps and shortens the pauses between retries.
  void expedite();

  // Requests the roster from each of the converged `nodes`, and tries every revoked token on them.
  // The OperatorChecker checks the answers.
  void inspect(const std::vector<NodeIndex>& nodes);

  [[nodiscard]] bool idle() const { return steps_.idle() && rotations_.settled(); }
  // Describes the unfinished steps and their last errors.
  [[nodiscard]] std::string unfinished_steps() const { return steps_.unfinished_steps(); }
  // Whether the last membership change has had time to reach every peer.
  [[nodiscard]] bool fault_free() const;
  // Returns the removed machines that may hold unreplicated data.
  [[nodiscard]] std::set<NodeIndex> abandoned_stores() const { return states_.abandoned_stores(); }
  // Returns the contents of exports that are still to be imported.
  [[nodiscard]] std::vector<Outline> files_to_import() const { return files_.files_to_import(); }

 private:
  void attempt(std::size_t step);
  [[nodiscard]] bool known_elsewhere(NodeIndex machine, const crdt::Bytes& entry) const;

  StepTracker steps_;
  StepContext run_;
  RosterDecisions decisions_;
  OperatorKeys keys_;
  StateSteps states_;
  RotationSteps rotations_;
  JoinSteps joins_;
  AccessSteps access_;
  FileSteps files_;
  Time busy_until_{};
};

}  // namespace simulation
