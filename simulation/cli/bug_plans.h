// The saved plans that keep each injected bug found. A folder has one file for each bug, NAME.plan.
// Its first line names the check that must fail, as in "# check: dot-is-unique".
#pragma once

#include <string>

#include "crdt/base/result.h"
#include "simulation/cli/worker_process.h"
#include "simulation/core/checks.h"
#include "simulation/plan/injected_bugs.h"
#include "simulation/plan/plan.h"

namespace simulation {

[[nodiscard]] crdt::Result<void> save_bug_plan(const std::string& folder, const InjectedBug& bug,
                                               const Plan& plan, Check check);

class BugReplayer {
 public:
  // A change to the product shifts the timing of a plan, so it is tried with this many seeds.
  static constexpr std::uint64_t kSeedsMax = 100;

  // `program` is a muster-sim that has the injected bugs.
  explicit BugReplayer(const std::string& program) : with_bug_(program), without_bug_(program) {}

  // Returns the check that found the bug. Fails if the plan is missing or invalid, if it does not
  // make its check fail, or if it fails without the bug.
  [[nodiscard]] crdt::Result<Check> replay(const std::string& folder, const InjectedBug& bug);

 private:
  WorkerProcess with_bug_;
  WorkerProcess without_bug_;
};

}  // namespace simulation
