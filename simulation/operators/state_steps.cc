#include "simulation/operators/state_steps.h"

#include <algorithm>
#include <utility>

#include "simulation/cluster/store_view.h"
#include "simulation/operators/roster_requests.h"

namespace simulation {

using gossip::RosterState;
using nlohmann::json;

namespace {

AdminClient::Question entry_question(const char* target, const crdt::Record& entry) {
  return {"POST", target, {{"entry", crdt::to_hex(entry.value)}}};
}

constexpr Duration kDrainNoticedWithin = 2s;  // Without faults.
constexpr const char* kNotANeighbor = "the peer that is asked has no link to it";
constexpr const char* kEntriesTarget = "/peers/entries";
// The timeout is below that of AdminClient.
constexpr const char* kRemoveTarget = "/peers/remove?timeout=4s";

}  // namespace

// Whether the member on `machine` has the key `node`. False for a node that was admitted without
// learning so, and for a replaced node that a stale roster still lists.
bool StateSteps::runs_on(NodeIndex machine, const gossip::PublicKey& node) const {
  return run_.cluster.placement().is_member(machine) &&
         run_.cluster.machine(machine).public_key() == node;
}

crdt::Record StateSteps::signed_entry(const gossip::Member& member,
                                      const gossip::SigningSeed& signer) const {
  crdt::Record entry = to_record(kClusterName, sign_as_operator(kClusterName, member, signer));
  run_.checker.rotations().signed_entry(entry);
  return entry;
}

void StateSteps::change_state(std::size_t step, RosterState state) {
  const NodeIndex machine = run_.steps.machine_of(step);
  // As `muster peers remove` advises, the operator looks for a peer that is linked to the machine.
  const NodeIndex other = run_.steps.state(step).tries % run_.cluster.size();
  const bool tries_other_peer = run_.steps.state(step).last_error == kNotANeighbor &&
                                other != machine && run_.cluster.placement().is_member(other);
  const NodeIndex peer = tries_other_peer ? other : run_.steps.peer_for(step);
  if (peer == machine) return run_.steps.retry(step, "a peer cannot change its own state");
  const bool drains_first = state == RosterState::kRemoved && !run_.steps.state(step).repeated &&
                            run_.plan.operator_steps[step].kind == OperatorAction::kRemove;
  run_.admin.ask(peer, {"GET", "/peers", {}}, [=, this](const AdminClient::Response& answer) {
    if (answer.status != 200) return run_.steps.retry(step, "no roster");
    const gossip::SigningSeed signer = keys_.trusted_by(answer.body);
    const auto leaving = leaving_.find(machine);
    // A signed removal may have been refused, or accepted and not replicated yet.
    bool gone = leaving == leaving_.end() || run_.steps.fully_propagated();
    for (const json& row : answer.body.at("peers")) {
      if (row.value("name", "") != name_of(machine)) continue;
      if (row.value("state", "") == "removed") {
        gone = gone || row.value("key", "") == to_hex(leaving->second);
        continue;
      }
      // Only a serving node is drained first. One that never learned of its admission gets no
      // requests.
      const gossip::PublicKey key = member_in(row, state).node_key;
      const bool serves = runs_on(machine, key);
      if (drains_first && serves && !drained_.contains(machine)) {
        return sign(step, peer, row, RosterState::kDraining, kEntriesTarget, signer);
      }
      if (!drains_first || !(serves || handing_over_.contains(key))) {
        return sign(step, peer, row, state, kEntriesTarget, signer);
      }
      if (row["link"] == "relayed") return run_.steps.retry(step, kNotANeighbor);
      if (row["link"] != "linked") return run_.steps.retry(step, "it is unreachable");
      handing_over_.insert(key);
      return sign(step, peer, row, state, kRemoveTarget, signer);
    }
    // The node is already removed, or this peer does not know it yet.
    if (run_.cluster.placement().is_member(machine) || !gone)
      return run_.steps.retry(step, "no peer has this name");
    leaving_.erase(machine);
    drained_.erase(machine);
    run_.steps.done(step);
  });
}

void StateSteps::sign(std::size_t step, NodeIndex peer, const json& row, RosterState state,
                      const char* target, const gossip::SigningSeed& signer) {
  const NodeIndex machine = run_.steps.machine_of(step);
  const gossip::Member member = member_in(row, state);
  const crdt::Record entry = signed_entry(member, signer);
  // The load balancer follows the change at its next health check, even if the request gets no
  // response.
  const bool removes = state == RosterState::kRemoved;
  const bool runs_there = runs_on(machine, member.node_key);
  if (state == RosterState::kDraining && runs_there) {
    run_.cluster.placement().set_role(machine, MachineRole::kDraining);
    drained_.insert(machine);
  }
  if (state == RosterState::kActive) drained_.erase(machine);
  if (runs_there) versions_[machine] = std::max(versions_[machine], member.version);
  if (removes) {
    if (run_.plan.operator_steps[step].kind == OperatorAction::kForceRemove)
      force_removed_.insert(machine);
    if (runs_there) {
      run_.cluster.placement().set_role(machine, MachineRole::kRemoved);
      removed_generations_[machine] = run_.cluster.machine(machine).store_generation();
    }
    leaving_.insert_or_assign(machine, member.node_key);
    run_.checker.removed(machine, member.node_key, entry.key);
  }
  const auto answered = [=, this, key = entry.key](const AdminClient::Response& answer) {
    if (answer.status != 200) return run_.steps.retry(step, "not taken: " + answer.error_text());
    if (answer.body.value("state", "") != gossip::name_of(member.state)) {
      return run_.steps.retry(step, "a later entry counts");
    }
    // The peer may not know yet that another node has replaced this one.
    const bool drains = member.state == RosterState::kDraining;
    if (drains && runs_on(machine, member.node_key)) {
      watch_drained(machine, key, member.version);
    }
    if (member.state == RosterState::kRemoved) handing_over_.erase(member.node_key);
    on_entry_accepted(step, member, key);
  };
  run_.admin.ask(peer, entry_question(target, entry), answered);
}

void StateSteps::on_entry_accepted(std::size_t step, const gossip::Member& member,
                                   const crdt::Bytes& entry) {
  const NodeIndex machine = run_.steps.machine_of(step);
  const RosterState state = member.state;
  if (state == RosterState::kActive && run_.cluster.placement().is_member(machine)) {
    run_.cluster.placement().set_role(machine, MachineRole::kServing);
  }
  if (state == RosterState::kRemoved) {
    decisions_[machine] = {entry, member, step};
    leaving_.erase(machine);
    drained_.erase(machine);
  }
  const bool only_drained = state == RosterState::kDraining &&
                            run_.plan.operator_steps[step].kind == OperatorAction::kRemove;
  if (only_drained) return run_.steps.retry(step, "it drains first");
  run_.steps.done(step);
}

// Checks that a node that has stored its drain stops reporting itself ready.
void StateSteps::watch_drained(NodeIndex machine, const crdt::Bytes& entry, std::uint64_t version) {
  run_.scheduler.after(kDrainNoticedWithin, [this, machine, entry, version] {
    // An entry with a higher version may exist, even if the asked peer did not know it.
    if (version != versions_[machine]) return;
    const bool able =
        run_.cluster.machine(machine).running() && !run_.cluster.machine(machine).process().busy();
    if (!able || !holds_record(run_.cluster.machine(machine).store(), entry)) {
      return run_.coverage.excused(Check::kDrainedPeerIsNotReady);
    }
    run_.admin.ask(
        machine, {"GET", "/status", {}},
        [this, machine, entry](const AdminClient::Response& answer) {
          if (!drained_.contains(machine) || run_.checker.rotations().may_be_void(entry, machine))
            return;
          if (!run_.coverage.runs_unless(answer.status != 200, Check::kDrainedPeerIsNotReady))
            return;
          if (answer.body.value("ready", false)) run_.checker.ready_although_drained(machine);
        });
  });
}

void StateSteps::remove_erased_node(std::size_t step, gossip::Member member,
                                    const std::function<void()>& then) {
  member.state = RosterState::kRemoved;
  ++member.version;
  const NodeIndex peer = run_.steps.peer_for(step);
  const auto remove = [=, this](const gossip::SigningSeed& signer) {
    const crdt::Record entry = signed_entry(member, signer);
    run_.checker.removed(run_.steps.machine_of(step), member.node_key, entry.key);
    const auto answered = [this, step, then](const AdminClient::Response& answer) {
      if (answer.status != 200) return run_.steps.retry(step, "not taken: " + answer.error_text());
      then();
    };
    run_.admin.ask(peer, entry_question(kEntriesTarget, entry), answered);
  };
  if (!keys_.rotated()) return remove(keys_.first());
  run_.admin.ask(peer, {"GET", "/peers", {}}, [=, this](const AdminClient::Response& answer) {
    if (answer.status != 200) return run_.steps.retry(step, "no roster");
    remove(keys_.trusted_by(answer.body));
  });
}

void StateSteps::sign_again(NodeIndex peer, const gossip::Member& member,
                            const gossip::SigningSeed& signer) {
  const crdt::Record entry = signed_entry(member, signer);
  if (member.state == RosterState::kRemoved) {
    const auto machine = static_cast<NodeIndex>(member.name.front() - 'a');
    run_.checker.removed(machine, member.node_key, entry.key);
    if (run_.cluster.placement().role(machine) == MachineRole::kRemoved)
      force_removed_.insert(machine);
  }
  run_.admin.ask(peer, entry_question(kEntriesTarget, entry), [](const AdminClient::Response&) {});
}

void StateSteps::forget_machine(NodeIndex machine) {
  force_removed_.erase(machine);
  removed_generations_.erase(machine);
  drained_.erase(machine);
  versions_.erase(machine);
}

std::set<NodeIndex> StateSteps::abandoned_stores() const {
  std::set<NodeIndex> machines = force_removed_;
  for (const auto& [machine, generation] : removed_generations_) {
    if (run_.cluster.machine(machine).store_generation() != generation) machines.insert(machine);
  }
  return machines;
}

}  // namespace simulation
