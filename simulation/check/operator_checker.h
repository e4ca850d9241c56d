// Checks that the actions of operators take effect and last.
//
// Operators (simulation/operators/operators.h) reports each action. The checker polls stores and
// links every second, and compares the peers' rosters at the end.
//
// 1. A second after a peer has stored a removal, it sends the removed node only a handshake.
// 2. A peer that has accepted a revocation never accepts that admin's tokens.
// 3. Two nodes that share a task-number suffix or an invitation token are flagged.
//
// An action that only a lost disk recorded is excused.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "simulation/check/rotation_checker.h"
#include "simulation/check/secret_checker.h"
#include "simulation/cluster/cluster.h"
#include "simulation/core/failure.h"

namespace simulation {

class OperatorChecker {
 public:
  OperatorChecker(Cluster& cluster, Scheduler& scheduler, Coverage& coverage, Verdict& verdict)
      : cluster_(cluster),
        scheduler_(scheduler),
        coverage_(coverage),
        verdict_(verdict),
        rotations_(cluster, scheduler, coverage, verdict) {}

  [[nodiscard]] RotationChecker& rotations() { return rotations_; }

  // --- Reports from the operators ---
  void joined(const std::string& token, NodeIndex machine, const gossip::PublicKey& key);
  // The roster entry with the record key `entry` removes the node with `key`.
  void removed(NodeIndex machine, const gossip::PublicKey& key, const crdt::Bytes& entry);
  [[nodiscard]] bool was_removed(const gossip::PublicKey& key) const;
  // Whether the machine's current node was removed, and some member has stored the removal.
  [[nodiscard]] bool removal_is_stored(NodeIndex machine);
  // The machine is being set up for a new node.
  void replaced(NodeIndex machine);
  void granted(const std::string& name, const std::string& token) {
    tokens_[name].push_back(token);
  }
  void revoked(const std::string& name, NodeIndex by);
  // Whether `node` has accepted the revocation of `name`, and has kept its disk since.
  [[nodiscard]] bool knows_revoked(const std::string& name, NodeIndex node) const;
  void revoked_token_accepted(const std::string& name, NodeIndex by);
  // Returns since when the node's disk has lost no data, accurate to a second.
  [[nodiscard]] Time intact_since(NodeIndex node) const;
  // Fails the run: a write concern counted `node`, which lacks the change.
  void missing_durable_change(NodeIndex node, const std::string& what);

  [[nodiscard]] const std::map<std::string, std::vector<std::string>>& tokens() const {
    return tokens_;
  }

  [[nodiscard]] SecretChecker& secrets() { return secrets_; }

  // --- Checks ---
  void schedule();  // Starts polling the links of removed nodes.
  // Fails the run: the node has stored its drain and still reports itself ready.
  void ready_although_drained(NodeIndex machine);
  void roster_unanswered(NodeIndex node);  // Fails the run: the node did not answer GET /peers.
  // Checks the answers of converged nodes to GET /peers.
  void check_rosters(const std::map<NodeIndex, nlohmann::json>& rosters);

 private:
  struct Removal {
    NodeIndex machine = 0;
    gossip::PublicKey key;
    crdt::Bytes entry;
    bool on_machine = true;           // The removed node still occupies its machine.
    std::map<NodeIndex, Time> known;  // By node: since when it has stored the removal.
    std::set<NodeIndex> checked;      // The nodes whose links to it were checked.
  };

  void poll();
  void poll_node(Removal& removal, NodeIndex node);
  void poll_disks();
  void check_row(const nlohmann::json& row, const nlohmann::json& rows);
  void check_removals(NodeIndex node, const nlohmann::json& rows);
  void fail(Check check, std::string detail);

  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  Verdict& verdict_;
  SecretChecker secrets_{cluster_, scheduler_, coverage_, verdict_};
  RotationChecker rotations_;
  std::vector<Removal> removals_;
  std::map<std::string, std::set<std::string>> joined_;     // Keys by token.
  std::map<std::string, std::vector<std::string>> tokens_;  // Admin tokens, by name.
  // By name and node: the store generation that accepted the revocation.
  std::map<std::string, std::map<NodeIndex, std::uint64_t>> revoked_;
  // By node: its store generation, and when that began.
  std::map<NodeIndex, std::pair<std::uint64_t, Time>> disks_;
};

}  // namespace simulation
