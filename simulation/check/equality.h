// Equality: whether nodes that are healed have come to the same, and where not.
#pragma once

#include <string>
#include <vector>

#include "simulation/cluster/cluster.h"

namespace simulation {

// Each of these REQUIRES no open transactions.
[[nodiscard]] bool equal(Cluster& cluster, const std::vector<NodeIndex>& nodes);

// Who of them should be linked and is not; empty where all are.
[[nodiscard]] std::string unlinked(const Cluster& cluster, const std::vector<NodeIndex>& nodes);

// In words: links, sizes, and the first document, path or record in which two differ.
[[nodiscard]] std::string differences(Cluster& cluster, const std::vector<NodeIndex>& nodes);

}  // namespace simulation
