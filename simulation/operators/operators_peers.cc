// The Operators' drains and removals, and the repetition of steps that were lost with a disk.
#include <algorithm>

#include "gossip/roster/entry.h"
#include "simulation/cluster/store_view.h"
#include "simulation/operators/operators.h"

namespace simulation {

using gossip::RosterState;
using nlohmann::json;

namespace {

gossip::Member member_in(const json& row, RosterState state) {
  return {*gossip::public_key_from_hex(row.at("key").get<std::string>()),
          *gossip::verify_key_from_hex(row.at("signing_key").get<std::string>()),
          row.at("name").get<std::string>(),
          row.at("address").get<std::string>(),
          row.at("letter").get<std::string>().front(),
          state,
          row.at("version").get<std::uint64_t>() + 1};
}

constexpr Duration kDrainNoticedWithin = 2s;  // Without faults.
constexpr const char* kNotANeighbor = "the peer that is asked has no link to it";
constexpr const char* kEntriesTarget = "/peers/entries";
// The timeout is below that of ask().
constexpr const char* kRemoveTarget = "/peers/remove?timeout=4s";

}  // namespace

// Whether the member on `machine` has the key `node`. False for a node that was admitted without
// learning so, and for a replaced node that a stale roster still lists.
bool Operators::runs_on(NodeIndex machine, const gossip::PublicKey& node) const {
  return cluster_.placement().is_member(machine) && cluster_.machine(machine).public_key() == node;
}

void Operators::change_state(std::size_t step, RosterState state) {
  const NodeIndex machine = machine_of(step);
  // As `muster peers remove` advises, the operator looks for a peer that is linked to the machine.
  const NodeIndex other = states_[step].tries % cluster_.size();
  const bool tries_other_peer = states_[step].last_error == kNotANeighbor && other != machine &&
                                cluster_.placement().is_member(other);
  const NodeIndex peer = tries_other_peer ? other : peer_for(step);
  if (peer == machine) return retry(step, "the peer that is asked cannot speak for itself");
  const bool drains_first = state == RosterState::kRemoved && !states_[step].forced &&
                            plan_.operator_steps[step].kind == OperatorAction::kRemove;
  ask(peer, {"GET", "/peers", {}}, [=, this](const Answer& answer) {
    if (answer.status != 200) return retry(step, "no roster");
    const auto leaving = leaving_.find(machine);
    // A signed removal may have been refused, or accepted and not replicated yet.
    bool gone = leaving == leaving_.end() || fully_propagated();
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
        return sign(step, peer, row, RosterState::kDraining, kEntriesTarget);
      }
      if (!drains_first || !(serves || handing_over_.contains(key))) {
        return sign(step, peer, row, state, kEntriesTarget);
      }
      if (row["link"] == "relayed") return retry(step, kNotANeighbor);
      if (row["link"] != "linked") return retry(step, "it is unreachable");
      handing_over_.insert(key);
      return sign(step, peer, row, state, kRemoveTarget);
    }
    // The node is already removed, or this peer does not know it yet.
    if (cluster_.placement().is_member(machine) || !gone) return retry(step, "nobody is called so");
    leaving_.erase(machine);
    drained_.erase(machine);
    done(step);
  });
}

void Operators::sign(std::size_t step, NodeIndex peer, const json& row, RosterState state,
                     const char* target) {
  const NodeIndex machine = machine_of(step);
  const gossip::Member member = member_in(row, state);
  const crdt::Record entry = to_record(kClusterName, sign_as_operator(kClusterName, member, seed_));
  // The load balancer follows the change at its next health check, even if the request gets no
  // response.
  const bool removes = state == RosterState::kRemoved;
  const bool runs_there = runs_on(machine, member.node_key);
  if (state == RosterState::kDraining && runs_there) {
    cluster_.placement().set_role(machine, MachineRole::kDraining);
    drained_.insert(machine);
  }
  if (state == RosterState::kActive) drained_.erase(machine);
  if (runs_there) versions_[machine] = std::max(versions_[machine], member.version);
  if (removes) {
    if (plan_.operator_steps[step].kind == OperatorAction::kForceRemove)
      force_removed_.insert(machine);
    if (runs_there) cluster_.placement().set_role(machine, MachineRole::kRemoved);
    leaving_.insert_or_assign(machine, member.node_key);
    operator_checker_.removed(machine, member.node_key, entry.key);
  }
  ask(peer, {"POST", target, {{"entry", crdt::to_hex(entry.value)}}},
      [this, step, machine, member, key = entry.key](const Answer& answer) {
        if (answer.status != 200) return retry(step, "not taken: " + answer.error_text());
        if (answer.body.value("state", "") != gossip::name_of(member.state)) {
          return retry(step, "a later entry counts");
        }
        // The peer may not know yet that another node has replaced this one.
        const bool drains = member.state == RosterState::kDraining;
        if (drains && runs_on(machine, member.node_key)) {
          watch_drained(machine, key, member.version);
        }
        if (member.state == RosterState::kRemoved) handing_over_.erase(member.node_key);
        on_entry_accepted(step, member, key);
      });
}

void Operators::on_entry_accepted(std::size_t step, const gossip::Member& member,
                                  const crdt::Bytes& entry) {
  const NodeIndex machine = machine_of(step);
  const RosterState state = member.state;
  if (state == RosterState::kActive && cluster_.placement().is_member(machine)) {
    cluster_.placement().set_role(machine, MachineRole::kServing);
  }
  if (state == RosterState::kRemoved) {
    decisions_[machine] = {entry, member, step};
    leaving_.erase(machine);
    drained_.erase(machine);
  }
  const bool only_drained =
      state == RosterState::kDraining && plan_.operator_steps[step].kind == OperatorAction::kRemove;
  if (only_drained) return retry(step, "it drains first");
  done(step);
}

// Checks that a node that has stored its drain stops reporting itself ready.
void Operators::watch_drained(NodeIndex machine, const crdt::Bytes& entry, std::uint64_t version) {
  scheduler_.after(kDrainNoticedWithin, [this, machine, entry, version] {
    // An entry with a higher version may exist, even if the asked peer did not know it.
    if (version != versions_[machine]) return;
    const bool able =
        cluster_.machine(machine).running() && !cluster_.machine(machine).process().busy();
    if (!able || !holds_record(cluster_.machine(machine).store(), entry)) {
      return coverage_.excused(Check::kDrainedPeerIsNotReady);
    }
    ask(machine, {"GET", "/status", {}}, [this, machine](const Answer& answer) {
      if (!drained_.contains(machine)) return;
      if (!coverage_.runs_unless(answer.status != 200, Check::kDrainedPeerIsNotReady)) return;
      if (answer.body.value("ready", false)) operator_checker_.ready_although_drained(machine);
    });
  });
}

// Whether any other member has the roster entry about this machine.
bool Operators::known_elsewhere(NodeIndex machine, const crdt::Bytes& entry) {
  for (NodeIndex node = 0; node < cluster_.size(); ++node) {
    if (node == machine || !cluster_.placement().is_member(node)) continue;
    if (holds_record(cluster_.machine(node).store(), entry)) return true;
  }
  return false;
}

// Removes the node, and then continues the join. No member lists the node now, but a peer that is
// being removed can still hand over its entry. It would then stay in the roster as a dead member.
void Operators::remove_erased_node(std::size_t step, gossip::Member member) {
  member.state = RosterState::kRemoved;
  ++member.version;
  const crdt::Record entry = to_record(kClusterName, sign_as_operator(kClusterName, member, seed_));
  operator_checker_.removed(machine_of(step), member.node_key, entry.key);
  ask(peer_for(step), {"POST", kEntriesTarget, {{"entry", crdt::to_hex(entry.value)}}},
      [this, step](const Answer& answer) {
        if (answer.status != 200) return retry(step, "not taken: " + answer.error_text());
        states_[step].erased_node.reset();
        join(step);
      });
}

// Repeats a step whose entry no member has, for example because a disk was lost.
void Operators::repeat_step(NodeIndex machine, const Decision& lost) {
  const std::size_t step = lost.step;
  ++open_;
  states_[step] = {};
  states_[step].forced = true;
  if (plan_.operator_steps[step].kind == OperatorAction::kJoin) {
    wipe(machine);
    states_[step].erased_node = lost.member;
  }
  scheduler_.after(kExpeditedPause, [this, step] { execute(step); });
}

void Operators::expedite() {
  expedited_ = scheduler_.now();
  for (const auto& [machine, decision] : decisions_) {
    if (states_[decision.step].done && !known_elsewhere(machine, decision.entry)) {
      repeat_step(machine, decision);
    }
  }
}

}  // namespace simulation
