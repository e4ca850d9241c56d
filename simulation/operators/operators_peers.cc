// Operators' part that drains and removes peers, and orders again what lost disks took back.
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

constexpr Duration kHeardWithin = 2s;  // Where nothing is in the way.
constexpr const char* kNotANeighbor = "the peer that is asked has no link to it";
constexpr const char* kEntriesTarget = "/peers/entries";
// The timeout is below that of ask().
constexpr const char* kRemoveTarget = "/peers/remove?timeout=4s";

}  // namespace

// Not where it was let in and knows nothing yet, nor where another one has taken its place and the
// peer that was asked has not heard of that.
bool Operators::stands_at(NodeIndex machine, const gossip::PublicKey& node) const {
  return cluster_.belongs(machine) && cluster_.public_key(machine) == node;
}

void Operators::change(std::size_t order, RosterState state) {
  const NodeIndex machine = machine_of(order);
  // As `muster peers remove` advises, the operator looks for a peer that is linked to the machine.
  const NodeIndex other = states_[order].tries % cluster_.size();
  const bool looks_around =
      states_[order].trouble == kNotANeighbor && other != machine && cluster_.belongs(other);
  const NodeIndex peer = looks_around ? other : peer_for(order);
  if (peer == machine) return again(order, "the peer that is asked cannot speak for itself");
  const bool drains_first = state == RosterState::kRemoved && !states_[order].forced &&
                            plan_.orders[order].kind == OrderKind::kRemove;
  ask(peer, {"GET", "/peers", {}}, [=, this](const Answer& answer) {
    if (answer.status != 200) return again(order, "no roster");
    const auto leaving = leaving_.find(machine);
    // What was signed may not have been taken, and who did take it may have told nobody yet.
    bool gone = leaving == leaving_.end() || all_told();
    for (const json& row : answer.body.at("peers")) {
      if (row.value("name", "") != name_of(machine)) continue;
      if (row.value("state", "") == "removed") {
        gone = gone || row.value("key", "") == to_hex(leaving->second);
        continue;
      }
      // Who was let in and never heard of it has nothing to drain. If it serves, it is drained.
      const gossip::PublicKey key = member_in(row, state).node_key;
      const bool serves = stands_at(machine, key);
      if (drains_first && serves && !drained_.contains(machine)) {
        return sign(order, peer, row, RosterState::kDraining, kEntriesTarget);
      }
      if (!drains_first || !(serves || handing_over_.contains(key))) {
        return sign(order, peer, row, state, kEntriesTarget);
      }
      if (row["link"] == "relayed") return again(order, kNotANeighbor);
      if (row["link"] != "linked") return again(order, "it is unreachable");
      handing_over_.insert(key);
      return sign(order, peer, row, state, kRemoveTarget);
    }
    // Removed by then, or not heard of yet.
    if (cluster_.belongs(machine) || !gone) return again(order, "nobody is called so");
    leaving_.erase(machine);
    drained_.erase(machine);
    done(order);
  });
}

void Operators::sign(std::size_t order, NodeIndex peer, const json& row, RosterState state,
                     const char* target) {
  const NodeIndex machine = machine_of(order);
  const gossip::Member member = member_in(row, state);
  const crdt::Record entry = to_record(kClusterName, sign_as_operator(kClusterName, member, seed_));
  // The load balancer's next look finds it so, whether this is answered or not.
  const bool removes = state == RosterState::kRemoved;
  const bool stands_there = stands_at(machine, member.node_key);
  if (state == RosterState::kDraining && stands_there) {
    cluster_.set_place(machine, Place::kDrains);
    drained_.insert(machine);
  }
  if (state == RosterState::kActive) drained_.erase(machine);
  if (stands_there) versions_[machine] = std::max(versions_[machine], member.version);
  if (removes) {
    if (plan_.orders[order].kind == OrderKind::kForceOut) forced_out_.insert(machine);
    if (stands_there) cluster_.set_place(machine, Place::kLeft);
    leaving_.insert_or_assign(machine, member.node_key);
    gatekeeper_.removed(machine, member.node_key, entry.key);
  }
  ask(peer, {"POST", target, {{"entry", crdt::to_hex(entry.value)}}},
      [this, order, machine, member, key = entry.key](const Answer& answer) {
        if (answer.status != 200) return again(order, "not taken: " + answer.trouble());
        if (answer.body.value("state", "") != gossip::name_of(member.state)) {
          return again(order, "a later entry counts");
        }
        // Who was asked may not have heard yet that another node stands there now.
        const bool drains = member.state == RosterState::kDraining;
        if (drains && stands_at(machine, member.node_key)) {
          watch_drained(machine, key, member.version);
        }
        if (member.state == RosterState::kRemoved) handing_over_.erase(member.node_key);
        stands(order, member.state, key);
      });
}

void Operators::stands(std::size_t order, RosterState state, const crdt::Bytes& entry) {
  const NodeIndex machine = machine_of(order);
  if (state == RosterState::kActive && cluster_.belongs(machine)) {
    cluster_.set_place(machine, Place::kServes);
  }
  if (state == RosterState::kRemoved) {
    entries_[machine] = {entry, order};
    leaving_.erase(machine);
    drained_.erase(machine);
  }
  const bool only_drained =
      state == RosterState::kDraining && plan_.orders[order].kind == OrderKind::kRemove;
  if (only_drained) return again(order, "it drains first");
  done(order);
}

// Whoever knows that it is drained tells load balancers so.
void Operators::watch_drained(NodeIndex machine, const crdt::Bytes& entry, std::uint64_t version) {
  scheduler_.after(kHeardWithin, [this, machine, entry, version] {
    // Others may have decided otherwise since, or before, and the peer that was asked not know it.
    if (version != versions_[machine]) return;
    const bool able = cluster_.running(machine) && !cluster_.busy(machine);
    if (!able || !holds_record(cluster_.store(machine), entry)) return;
    ask(machine, {"GET", "/status", {}}, [this, machine](const Answer& answer) {
      if (answer.status != 200 || !drained_.contains(machine)) return;
      if (answer.body.value("ready", false)) gatekeeper_.not_drained(machine);
    });
  });
}

// Whether any other member still has what was decided about this machine.
bool Operators::known_elsewhere(NodeIndex machine, const crdt::Bytes& entry) {
  for (NodeIndex node = 0; node < cluster_.size(); ++node) {
    if (node == machine || !cluster_.belongs(node)) continue;
    if (holds_record(cluster_.store(node), entry)) return true;
  }
  return false;
}

// It was told to one peer, whose disk was lost before it told others.
void Operators::order_anew(std::size_t order, NodeIndex machine) {
  ++open_;
  states_[order] = {};
  states_[order].forced = true;
  if (plan_.orders[order].kind == OrderKind::kJoin) empty(machine);
  scheduler_.after(kPauseHurried, [this, order] { give(order); });
}

void Operators::hurry() {
  hurried_ = scheduler_.now();
  for (const auto& [machine, decided] : entries_) {
    const auto& [entry, order] = decided;
    if (states_[order].done && !known_elsewhere(machine, entry)) order_anew(order, machine);
  }
}

}  // namespace simulation
