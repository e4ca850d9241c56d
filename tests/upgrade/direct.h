// The ways in which the data of a release reaches the current binary.
#pragma once

#include <gtest/gtest.h>

#include <ostream>

#include "tests/cluster/cluster.h"

namespace tests {

// Only the previous release takes kRolling. The others are direct: all peers stop first.
enum class UpgradeRoute { kRolling, kStore, kBackup, kExport };

std::ostream& operator<<(std::ostream& out, UpgradeRoute route);

// Instantiate a suite with these under the name Direct, which selects it for every release.
inline auto direct_routes() {
  return testing::Values(UpgradeRoute::kStore, UpgradeRoute::kBackup, UpgradeRoute::kExport);
}

// Stops the three peers. For a backup or an export, replaces every store with the copy that the
// release makes of the first. Expects the current binary to read each store as the release has.
void stop_and_carry_data(const LocalCluster& cluster, UpgradeRoute route);

}  // namespace tests
