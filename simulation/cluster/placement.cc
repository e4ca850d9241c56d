#include "simulation/cluster/placement.h"

#include "simulation/plan/setup.h"

namespace simulation {

std::size_t Placement::members() const {
  std::size_t count = 0;
  for (NodeIndex node = 0; node < slots_.size(); ++node) count += is_member(node) ? 1 : 0;
  return count;
}

NodeIndex Placement::route(NodeIndex wanted) const {
  for (const bool takes_any : {false, true}) {
    for (NodeIndex i = 0; i < slots_.size(); ++i) {
      const NodeIndex node = (wanted + i) % slots_.size();
      if (role(node) == MachineRole::kServing && (takes_any || preferred_.contains(node)))
        return node;
    }
  }
  return wanted;
}

std::string Placement::address_of(NodeIndex node) const {
  const std::uint64_t moves = slots_[node].moves;
  return name_of(node) + (moves == 0 ? "" : std::to_string(moves));
}

}  // namespace simulation
