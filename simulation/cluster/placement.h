// The role and the address of each machine, as operators and the load balancer see them.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "simulation/plan/plan.h"

namespace simulation {

enum class MachineRole {
  kEmpty,     // No node is set up on the machine.
  kServing,   // A member that gets Slack's requests.
  kDraining,  // A member that gets no requests.
  kRemoved,   // Its node was removed from the cluster. The process may still be running.
};

class Placement {
 public:
  // All machines start empty.
  explicit Placement(std::size_t machines) : slots_(machines) {}

  [[nodiscard]] MachineRole role(NodeIndex node) const { return slots_[node].role; }
  void set_role(NodeIndex node, MachineRole role) { slots_[node].role = role; }
  [[nodiscard]] bool is_member(NodeIndex node) const {
    return role(node) == MachineRole::kServing || role(node) == MachineRole::kDraining;
  }
  [[nodiscard]] std::size_t members() const;

  // Returns the first serving node from `wanted` on, wrapping around. Returns `wanted` if no node
  // is serving.
  [[nodiscard]] NodeIndex route(NodeIndex wanted) const;
  // Limits route() to these nodes, for as long as one of them is serving.
  void prefer(std::set<NodeIndex> nodes) { preferred_ = std::move(nodes); }

  // Returns "a" at first, and "a1", "a2" and so on after moves.
  [[nodiscard]] std::string address_of(NodeIndex node) const;
  void move(NodeIndex node) { ++slots_[node].moves; }

  // Makes a newly installed node serve on the machine's original address.
  void install(NodeIndex node) { slots_[node] = {MachineRole::kServing, 0}; }

 private:
  struct Slot {
    MachineRole role = MachineRole::kEmpty;
    std::uint64_t moves = 0;
  };

  std::vector<Slot> slots_;
  std::set<NodeIndex> preferred_;
};

}  // namespace simulation
