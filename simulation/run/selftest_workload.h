// Starts a self-test on any peer, and in half of the runs stops it on any peer. Its person never
// answers, so it lasts for minutes. Its requests to the public address are refused.
//
// After healing, the test must end on every peer. Each channel that it has created must be
// archived, unless its report tells the operator to do that. A lost disk excuses this if it held
// part of the test's record.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "simulation/core/random_stream.h"
#include "simulation/run/workload.h"

namespace simulation {

class SelftestWorkload final : public Workload {
 public:
  explicit SelftestWorkload(WorkloadContext context) : context_(std::move(context)) {}

  void schedule() override;
  void audit(const HealedCluster& healed) override;

 private:
  // Returns the peer's report, or nothing if the test is still running at `deadline`.
  [[nodiscard]] std::optional<std::string> await_end(NodeIndex peer, Time deadline);

  WorkloadContext context_;
  RandomStream random_{context_.plan.options.seed, "self-test"};
};

}  // namespace simulation
