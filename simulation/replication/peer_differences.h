// Compares the stores of several peers, for the HTML report.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "crdt/document/version_vector.h"
#include "simulation/cluster/machine.h"
#include "simulation/core/diagram_summary.h"

namespace simulation {

// Data that some of the peers hold, and others lack.
struct UnsharedData {
  std::map<std::string, crdt::VersionVector> versions;  // By document key.
  std::set<crdt::Bytes> records;                        // Record keys.

  [[nodiscard]] bool empty() const { return versions.empty() && records.empty(); }
  // Removes what the machine's store holds.
  void subtract(Machine& machine);
};

struct PeerComparison {
  PeerDifferences differences;
  UnsharedData unshared;
};

// A peer counts as lacking what cannot be read from its store.
[[nodiscard]] PeerComparison compare_peers(Machines& machines, const std::vector<NodeIndex>& peers);
// Returns false if a store cannot be read.
[[nodiscard]] bool have_equal_digests(Machines& machines, const std::vector<NodeIndex>& peers);

}  // namespace simulation
