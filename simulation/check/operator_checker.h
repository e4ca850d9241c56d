// Gatekeeper: knows who was removed from a run's cluster and whose token was revoked, and sees that
// they stay out.
//
// Shape    fed by whoever gives the orders (simulation/operators/operators.h); looks at stores and
//          links each second, and at what peers answer in the end.
// Laws     a second after a peer's store has a removal, that peer says no more to the removed key
//          than a handshake takes; a peer that took a revocation never takes that name's tokens.
//          What two nodes share that each should have for itself is flagged. What only a lost disk
//          had is nobody's.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "simulation/cluster/cluster.h"
#include "simulation/core/failure.h"

namespace simulation {

class OperatorChecker {
 public:
  OperatorChecker(Cluster& cluster, Scheduler& scheduler, Coverage& coverage, Verdict& verdict)
      : cluster_(cluster), scheduler_(scheduler), coverage_(coverage), verdict_(verdict) {}

  // --- what operators were told ---
  void joined(const std::string& token, NodeIndex machine, const gossip::PublicKey& key);
  // By the entry under this record key; from now on nobody should let `key` in.
  void removed(NodeIndex machine, const gossip::PublicKey& key, const crdt::Bytes& entry);
  [[nodiscard]] bool was_removed(const gossip::PublicKey& key) const;
  // Whether the node that stands there was removed, and a member has heard of it.
  [[nodiscard]] bool removal_is_stored(NodeIndex machine);
  // Its machine is somebody else's now.
  void replaced(NodeIndex machine);
  void granted(const std::string& name, const std::string& token) {
    tokens_[name].push_back(token);
  }
  void revoked(const std::string& name, NodeIndex by);
  // Whether `node` was told that this name is revoked, and has not lost its disk since.
  [[nodiscard]] bool knows_revoked(const std::string& name, NodeIndex node) const;
  void revoked_token_accepted(const std::string& name, NodeIndex by);
  // Since when its disk has lost nothing, to the second in which that was seen.
  [[nodiscard]] Time intact_since(NodeIndex node) const;
  // A peer's answer named it among those that have a change.
  void missing_durable_change(NodeIndex node, const std::string& what);

  [[nodiscard]] const std::map<std::string, std::vector<std::string>>& tokens() const {
    return tokens_;
  }

  // --- what is checked ---
  void schedule();  // Who was removed is looked for at links, each second.
  void ready_although_drained(NodeIndex machine);  // It was, knows it, and says that it is ready.
  void roster_unanswered(NodeIndex node);  // Asked who belongs to the cluster, it gave no answer.
  // What GET /peers says on nodes that have converged.
  void check_rosters(const std::map<NodeIndex, nlohmann::json>& rosters);

 private:
  struct Removal {
    NodeIndex machine = 0;
    gossip::PublicKey key;
    crdt::Bytes entry;
    bool on_machine = true;           // On its machine.
    std::map<NodeIndex, Time> known;  // Since when, and by whom.
  };

  void poll();
  void poll_node(Removal& removal, NodeIndex node);
  void poll_disks();
  void check_row(const nlohmann::json& row, const nlohmann::json& rows);
  void fail(std::string property, std::string detail);

  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  Verdict& verdict_;
  std::vector<Removal> removals_;
  std::map<std::string, std::set<std::string>> joined_;     // Keys by token.
  std::map<std::string, std::vector<std::string>> tokens_;  // Of admins, by name.
  std::map<std::string, std::map<NodeIndex, std::uint64_t>>
      revoked_;                                                // By whom, in which incarnation.
  std::map<NodeIndex, std::pair<std::uint64_t, Time>> disks_;  // Incarnations, and since when.
};

}  // namespace simulation
