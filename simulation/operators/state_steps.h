// Drains, activates and removes members, as `muster peers` does.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <set>

#include "gossip/roster/entry.h"
#include "simulation/operators/operator_keys.h"
#include "simulation/operators/step_context.h"

namespace simulation {

// The roster entry that admitted or removed a machine's node, and the step that made it.
struct RosterDecision {
  crdt::Bytes entry;
  gossip::Member member;
  std::size_t step = 0;
};
using RosterDecisions = std::map<NodeIndex, RosterDecision>;

class StateSteps {
 public:
  // Records each accepted removal in `decisions`.
  StateSteps(const StepContext& run, const OperatorKeys& keys, RosterDecisions& decisions)
      : run_(run), decisions_(decisions), keys_(keys) {}

  void change_state(std::size_t step, gossip::RosterState state);
  // Removes a node that the asked peer need not know. Calls `then`, or retries the step.
  void remove_erased_node(std::size_t step, gossip::Member member,
                          const std::function<void()>& then);
  // Submits an entry in place of a void one, once.
  void sign_again(NodeIndex peer, const gossip::Member& member, const gossip::SigningSeed& signer);
  // Call this when the machine's disk is erased.
  void forget_machine(NodeIndex machine);

  // Whether the removal of the machine's node is signed, but not confirmed yet.
  [[nodiscard]] bool is_leaving(NodeIndex machine) const { return leaving_.contains(machine); }
  // Returns the removed machines that may hold unreplicated data. They were removed by force, or
  // their store was replaced afterwards, so that their node can work on without knowing of it.
  [[nodiscard]] std::set<NodeIndex> abandoned_stores() const;

 private:
  // Also tells the checker.
  [[nodiscard]] crdt::Record signed_entry(const gossip::Member& member,
                                          const gossip::SigningSeed& signer) const;
  [[nodiscard]] bool runs_on(NodeIndex machine, const gossip::PublicKey& node) const;
  void sign(std::size_t step, NodeIndex peer, const nlohmann::json& row, gossip::RosterState state,
            const char* target, const gossip::SigningSeed& signer);
  void on_entry_accepted(std::size_t step, const gossip::Member& member, const crdt::Bytes& entry);
  void watch_drained(NodeIndex machine, const crdt::Bytes& entry, std::uint64_t version);

  const StepContext& run_;
  RosterDecisions& decisions_;
  const OperatorKeys& keys_;
  std::set<NodeIndex> force_removed_;
  // By machine: the store generation when its node was removed.
  std::map<NodeIndex, std::uint64_t> removed_generations_;
  std::map<NodeIndex, gossip::PublicKey> leaving_;
  std::set<gossip::PublicKey> handing_over_;  // The leaving nodes that are removed without force.
  std::set<NodeIndex> drained_;               // Machines that get no requests.
  // By machine: the version of its latest signed entry.
  std::map<NodeIndex, std::uint64_t> versions_;
};

}  // namespace simulation
