// Chooses the peers that this node links with, and the tree along which changes are pushed.
//
// Up to Config::mesh_max members form a full mesh. A larger cluster is sparse: the neighbors come
// from the rings of gossip/swim/overlay.h. The rings are computed over all members, so that
// partitions reconnect, and over live members, so that they close around failures.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "gossip/cluster/peer_table.h"
#include "gossip/link/local_node.h"

namespace gossip {

class Topology {
 public:
  struct Change {
    std::vector<PublicKey> added;    // New neighbors.
    std::vector<PublicKey> dropped;  // Peers that are no longer neighbors.
    bool mode_changed = false;       // sparse() has changed.
  };

  Topology(const LocalNode& self, PeerTable& peers) : self_(self), peers_(peers) {}

  // Recomputes the neighbors in the peer table if its members or their liveness have changed.
  [[nodiscard]] Change update();

  [[nodiscard]] bool sparse() const { return sparse_; }
  // The neighbors that are adjacent in the spanning tree. Empty in a full mesh.
  [[nodiscard]] const std::set<PublicKey>& branches() const { return branches_; }

 private:
  const LocalNode& self_;
  PeerTable& peers_;
  std::optional<std::uint64_t> revision_;  // The peer table's revision at the last update.
  bool sparse_ = false;
  std::set<PublicKey> branches_;
};

}  // namespace gossip
