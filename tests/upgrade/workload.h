// One feature's traffic and checks during a rolling upgrade. To cover another feature, implement
// UpgradeWorkload and add it to the list in rolling_test.cc. Checks report through GoogleTest.
#pragma once

#include <cstddef>
#include <memory>

#include "node/demo/prompt/slack.h"
#include "tests/cluster/cluster.h"

namespace tests {

class UpgradeWorkload {
 public:
  virtual ~UpgradeWorkload() = default;

  // Sends one operation. Called repeatedly on a background thread, also while a peer is down.
  virtual void step() = 0;

  // Checks that the feature makes progress while the first `upgraded` peers run the current binary.
  // Runs concurrently with step().
  virtual void check_stage(int upgraded) = 0;

  // Checks the result after traffic has stopped and the peers have converged.
  virtual void check_final() = 0;
};

std::unique_ptr<UpgradeWorkload> incident_workload(const LocalCluster& cluster,
                                                   const node::cli::DemoSlack& slack);
std::unique_ptr<UpgradeWorkload> lifecycle_workload(const LocalCluster& cluster,
                                                    const node::cli::DemoSlack& slack);
std::unique_ptr<UpgradeWorkload> persona_workload(const LocalCluster& cluster,
                                                  node::cli::DemoSlack& slack);

}  // namespace tests
