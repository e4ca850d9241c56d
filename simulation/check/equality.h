// Checks whether the nodes of a healed cluster have converged, and explains any difference.
#pragma once

#include <string>
#include <vector>

#include "simulation/cluster/cluster.h"

namespace simulation {

// Compares the stores' digests. REQUIRES no open transactions.
[[nodiscard]] bool equal(Machines& machines, const std::vector<NodeIndex>& nodes);

// Lists the pairs that should be linked and are not, or returns "".
[[nodiscard]] std::string unlinked(const Cluster& cluster, const std::vector<NodeIndex>& nodes);

// Describes the links, the sizes of the stores, and the first document, path or record that
// differs. REQUIRES no open transactions.
[[nodiscard]] std::string differences(Cluster& cluster, const std::vector<NodeIndex>& nodes);

}  // namespace simulation
