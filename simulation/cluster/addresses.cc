// The addresses of simulated nodes, and the DNS name that they use as a seed.
#include "crdt/base/check.h"
#include "gossip/protocol/seed_dial.h"
#include "simulation/cluster/cluster_node.h"

namespace simulation {

// "a" at first, then "a1", "a2" and so on.
std::string Cluster::address_of(NodeIndex node) const {
  const std::uint64_t moves = nodes_[node]->moves;
  return name_of(node) + (moves == 0 ? "" : std::to_string(moves));
}

void Cluster::move(NodeIndex index) {
  Node& node = *nodes_[index];
  CHECK(node.driver == nullptr);
  ++node.moves;
  gossip::Config& gossip = node.config.gossip;
  gossip.listen = address_of(index);
  if (!gossip.address.empty()) gossip.address = gossip.listen;
}

// In half of the runs, the name resolves to every running node, including removed ones. In the
// others it resolves to one member. That member must be reachable, which kBroken could prevent.
std::vector<NodeIndex> Cluster::resolve_seed() const {
  const bool single = !options_.faults.contains(FaultKind::kBroken) &&
                      RandomStream(options_.seed, "seed name").chance(1, 2);
  std::vector<NodeIndex> found;
  for (NodeIndex node = 0; node < size(); ++node) {
    if (!running(node)) continue;
    if (single && is_member(node)) return {node};
    found.push_back(node);
  }
  return found;
}

void Cluster::dial(Node& node, const std::string& address) {
  const std::string target = gossip::seed_of_dial(address).value_or(address);
  if (target == kSeedName) {
    for (const NodeIndex to : resolve_seed()) {
      network_.dial(node.index, to, gossip::seed_dial(address_of(to)));
    }
    return;
  }
  const auto to = static_cast<NodeIndex>(target.front() - 'a');
  if (target == address_of(to)) return network_.dial(node.index, to, address);
  scheduler_.after(Network::kConnectTimeout,
                   [this, &node, address, process_generation = node.process_generation] {
                     if (node.process_generation == process_generation)
                       dial_failed(node.index, address, "connection timed out");
                   });
}

}  // namespace simulation
