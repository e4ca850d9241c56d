#include "simulation/check/operator_checker.h"

#include <algorithm>

#include "gossip/roster/flag.h"
#include "simulation/cluster/store_view.h"

namespace simulation {
namespace {

using nlohmann::json;

constexpr Duration kClosesWithin = 1s;
constexpr Duration kPollEvery = 1s;
// Covers the second message of a Noise XX handshake, which any dialler gets.
constexpr std::uint64_t kHandshakeBytesMax = 1024;  // Includes the notice of the removal.

// Drops the fields of a roster row that describe the reporting peer's own link.
json without_link_fields(json row) {
  for (const char* key : {"link", "lag", "self"}) row.erase(key);
  return row;
}

json roster_rows(const json& roster) {
  json rows = json::array();
  for (const json& row : roster.at("peers")) rows.push_back(without_link_fields(row));
  std::sort(rows.begin(), rows.end());
  return rows;
}

// Returns the task-number suffixes that unused invitations reserve.
std::set<std::string> reserved_suffixes(const json& roster) {
  std::set<std::string> suffixes;
  for (const json& invitation : roster.at("invitations")) {
    suffixes.insert(invitation.at("letter").get<std::string>());
  }
  return suffixes;
}

bool is_removed(const json& row) { return row.value("state", "") == "removed"; }

bool flagged(const json& row, gossip::RosterFlag flag) {
  const json& codes = row.at("flag_codes");
  return std::find(codes.begin(), codes.end(), json(gossip::code_of(flag))) != codes.end();
}

}  // namespace

void OperatorChecker::fail(Check check, std::string detail) {
  verdict_.fail({check, std::move(detail), scheduler_.now()});
}

void OperatorChecker::joined(const std::string& token, NodeIndex machine,
                             const gossip::PublicKey& key) {
  for (Removal& removal : removals_) {
    if (removal.machine == machine) removal.on_machine = removal.key == key;
  }
  coverage_.reach(CoveragePoint::kNodeJoined);
  auto& keys = joined_[token];
  keys.insert(to_hex(key));
  if (keys.size() > 1) coverage_.reach(CoveragePoint::kTokenUsedTwice);
}

void OperatorChecker::removed(NodeIndex machine, const gossip::PublicKey& key,
                              const crdt::Bytes& entry) {
  coverage_.reach(CoveragePoint::kNodeRemoved);
  // The key may belong to an earlier node of this machine.
  const bool on_machine = cluster_.placement().role(machine) != MachineRole::kEmpty &&
                          cluster_.machine(machine).public_key() == key;
  removals_.push_back({machine, key, entry, on_machine, {}, {}});
}

bool OperatorChecker::was_removed(const gossip::PublicKey& key) const {
  return std::any_of(removals_.begin(), removals_.end(),
                     [&](const Removal& removal) { return removal.key == key; });
}

bool OperatorChecker::removal_is_stored(NodeIndex machine) {
  return std::any_of(removals_.begin(), removals_.end(), [&](const Removal& removal) {
    if (removal.machine != machine || !removal.on_machine) return false;
    for (NodeIndex node = 0; node < cluster_.size(); ++node) {
      if (cluster_.placement().is_member(node) &&
          holds_record(cluster_.machine(node).store(), removal.entry))
        return true;
    }
    return false;
  });
}

void OperatorChecker::replaced(NodeIndex machine) {
  for (Removal& removal : removals_)
    removal.on_machine = removal.on_machine && removal.machine != machine;
}

void OperatorChecker::revoked(const std::string& name, NodeIndex by) {
  revoked_[name][by] = cluster_.machine(by).store_generation();
}

bool OperatorChecker::knows_revoked(const std::string& name, NodeIndex node) const {
  const auto found = revoked_.find(name);
  if (found == revoked_.end()) return false;
  const auto by = found->second.find(node);
  return by != found->second.end() && by->second == cluster_.machine(node).store_generation();
}

void OperatorChecker::revoked_token_accepted(const std::string& name, NodeIndex by) {
  fail(Check::kRevokedTokenIsRefused, name_of(by) + " took a token of " + name);
}

void OperatorChecker::missing_durable_change(NodeIndex node, const std::string& what) {
  fail(Check::kWriteConcernIsTrue, name_of(node) + " lacks " + what);
}

void OperatorChecker::schedule() {
  scheduler_.after(kPollEvery, [this] {
    poll();
    schedule();
  });
}

void OperatorChecker::poll_disks() {
  for (NodeIndex node = 0; node < cluster_.size(); ++node) {
    // Initially no disk has lost data.
    const auto seen = disks_.try_emplace(node, 0, Time::min() / 2).first;
    const std::uint64_t store_generation = cluster_.machine(node).store_generation();
    if (seen->second.first != store_generation) seen->second = {store_generation, scheduler_.now()};
  }
}

Time OperatorChecker::intact_since(NodeIndex node) const {
  const auto seen = disks_.find(node);
  const bool same =
      seen != disks_.end() && seen->second.first == cluster_.machine(node).store_generation();
  return same ? seen->second.second : scheduler_.now();
}

void OperatorChecker::poll() {
  poll_disks();
  for (Removal& removal : removals_) {
    for (NodeIndex node = 0; removal.on_machine && node < cluster_.size(); ++node) {
      if (node != removal.machine) poll_node(removal, node);
    }
  }
}

void OperatorChecker::poll_node(Removal& removal, NodeIndex node) {
  // A node acts on a stored removal only after it has performed the batch's effects.
  const bool able = cluster_.machine(node).running() && !cluster_.machine(node).process().busy();
  if (!able || !holds_record(cluster_.machine(node).store(), removal.entry) ||
      rotations_.may_be_void(removal.entry, node)) {
    removal.known.erase(node);
    return;
  }
  const auto [since, fresh] = removal.known.try_emplace(node, scheduler_.now());
  if (fresh || scheduler_.now() - since->second < kClosesWithin) return;
  if (removal.checked.insert(node).second) coverage_.ran(Check::kRemovedPeerIsDisconnected);
  const std::uint64_t sent_bytes = cluster_.network().bytes_sent_between(node, removal.machine);
  if (sent_bytes <= kHandshakeBytesMax + rotations_.proof_bytes()) return;
  fail(Check::kRemovedPeerIsDisconnected,
       name_of(node) + " knows that " + name_of(removal.machine) + " was removed and has said " +
           std::to_string(sent_bytes) + " bytes to it on a link that stands");
}

// Checks that the row is flagged if it shares a suffix or a token with another row.
void OperatorChecker::check_row(const json& row, const json& rows) {
  const auto shared = [&](const json& other) {
    return other != row && !is_removed(other) && other.at("letter") == row.at("letter");
  };
  const std::string name = row.value("name", "") + " (" + row.value("key", "").substr(0, 16) + ")";
  if (std::any_of(rows.begin(), rows.end(), shared)) {
    coverage_.ran(Check::kSharedSuffixIsFlagged);
    if (!flagged(row, gossip::RosterFlag::kSharedSuffix)) fail(Check::kSharedSuffixIsFlagged, name);
  }
  for (const auto& joined : joined_) {
    const auto& keys = joined.second;  // clang cannot capture structured bindings.
    const auto twin = [&](const json& other) {
      return other != row && !is_removed(other) && keys.contains(other.value("key", ""));
    };
    if (!keys.contains(row.value("key", "")) || !std::any_of(rows.begin(), rows.end(), twin)) {
      continue;
    }
    coverage_.ran(Check::kSharedTokenIsFlagged);
    if (!flagged(row, gossip::RosterFlag::kSharedToken)) fail(Check::kSharedTokenIsFlagged, name);
  }
}

void OperatorChecker::ready_although_drained(NodeIndex machine) {
  fail(Check::kDrainedPeerIsNotReady, name_of(machine));
}

void OperatorChecker::roster_unanswered(NodeIndex node) {
  fail(Check::kRosterIsServed, name_of(node));
}

void OperatorChecker::check_rosters(const std::map<NodeIndex, json>& rosters) {
  rotations_.check_converged(rosters);
  std::optional<json> first;
  const std::set<std::string> reserved = reserved_suffixes(rosters.begin()->second);
  for (const auto& [node, roster] : rosters) {
    if (first) {
      coverage_.ran(Check::kInvitationsAreEqual);
      coverage_.ran(Check::kRostersAreEqual);
    }
    if (reserved_suffixes(roster) != reserved) {
      fail(Check::kInvitationsAreEqual, name_of(node) + " says " + roster.at("invitations").dump() +
                                            ", another one " +
                                            rosters.begin()->second.at("invitations").dump());
    }
    const json rows = roster_rows(roster);
    if (first && *first != rows) {
      fail(Check::kRostersAreEqual,
           name_of(node) + " says " + rows.dump() + ", another one " + first->dump());
    }
    if (first) continue;
    first = rows;
    for (const json& row : rows) {
      if (is_removed(row)) continue;
      check_row(row, rows);
      const auto has_row = [&](const auto& joined) {
        return joined.second.contains(row.value("key", ""));
      };
      // A node that was admitted, but never got the answer, has not started.
      if (std::ranges::none_of(joined_, has_row)) continue;
      coverage_.ran(Check::kJoinedPeerBecomesActive);
      if (row.value("state", "") == "joining") {
        fail(Check::kJoinedPeerBecomesActive, row.value("name", ""));
      }
    }
    check_removals(node, rows);
  }
}

// Checks that the roster `rows` of `node` list every removal that its store has.
void OperatorChecker::check_removals(NodeIndex node, const json& rows) {
  for (const Removal& removal : removals_) {
    const bool lost = !holds_record(cluster_.machine(node).store(), removal.entry);
    if (!coverage_.runs_unless(lost, Check::kRemovedPeerStaysRemoved)) continue;
    const auto listed = std::find_if(rows.begin(), rows.end(), [&](const json& row) {
      return row.value("key", "") == to_hex(removal.key);
    });
    if (listed != rows.end() && is_removed(*listed)) continue;
    fail(Check::kRemovedPeerStaysRemoved, name_of(removal.machine) + " is back");
  }
}

}  // namespace simulation
