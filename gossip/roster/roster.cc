#include "gossip/roster/roster.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/injected_bugs.h"

namespace gossip {
namespace {

std::string short_key(const VerifyKey& key) { return to_hex(key).substr(0, 16); }

std::string signer_of(const RosterEntry& entry) {
  if (const auto* by = std::get_if<OperatorProof>(&entry.proof)) {
    return "operator " + short_key(by->key);
  }
  if (const auto* token = std::get_if<TokenProof>(&entry.proof)) {
    return "token " + short_id(token->permit.id) + ", sponsor " + short_key(token->sponsor);
  }
  return "itself";
}

// The fields that a self-signed entry may not change.
auto identity_of(const Member& member) {
  return std::tie(member.node_key, member.signing_key, member.name, member.suffix);
}

// A removal overrides all other entries, regardless of their versions.
auto precedence_of(const Member& member) {
  const bool is_removed = member.state == RosterState::kRemoved;
  return std::tuple(is_removed && !crdt::injected(crdt::Bug::kRemovedReturns), member.version,
                    member.state);
}

}  // namespace

Roster::Roster(std::string cluster, std::set<VerifyKey> operators)
    : cluster_(std::move(cluster)), operators_(std::move(operators)) {}

bool Roster::concerns(const crdt::Record& record) {
  const char kind = record.key.empty() ? '\0' : crdt::kind_of(record.key);
  return kind == kRosterKind || kind == kInvitationKind;
}

std::optional<std::string> Roster::validate(const crdt::Record& record) const {
  if (!concerns(record)) return std::nullopt;
  if (crdt::kind_of(record.key) == kInvitationKind) {
    const auto invitation = read_invitation(cluster_, record);
    if (!invitation) return "an invitation was refused: " + invitation.error().message;
    return validate(*invitation);
  }
  const auto entry = read_entry(cluster_, record);
  if (!entry) return "a roster entry was refused: " + entry.error().message;
  return validate(*entry);
}

std::optional<std::string> Roster::validate(const RosterEntry& entry) const {
  const std::string about = "a roster entry about " + entry.member.name + " (" +
                            gossip::short_key(entry.member.node_key) + ") was refused: ";
  const auto* by = std::get_if<OperatorProof>(&entry.proof);
  const auto* token = std::get_if<TokenProof>(&entry.proof);
  if (by != nullptr && !is_operator(by->key)) {
    return about + "its signer " + short_key(by->key) + " is not an operator of this cluster";
  }
  if (token != nullptr && !is_operator(token->permit.operator_key)) {
    return about + "its token is signed by " + short_key(token->permit.operator_key) +
           ", who is not an operator of this cluster";
  }
  return std::nullopt;
}

std::optional<std::string> Roster::validate(const Invitation& invitation) const {
  return std::visit(
      [&](const auto& kind) -> std::optional<std::string> {
        if (is_operator(kind.operator_key)) return std::nullopt;
        return "an invitation was refused: its signer " + short_key(kind.operator_key) +
               " is not an operator of this cluster";
      },
      invitation);
}

void Roster::insert_invitation(const crdt::Record& record) {
  const auto invitation = read_invitation(cluster_, record);
  if (!invitation || validate(*invitation)) return;
  if (const auto* permit = std::get_if<Permit>(&*invitation)) {
    permits_.insert_or_assign(permit->id, *permit);
  } else {
    withdrawn_.insert(std::get<Withdrawal>(*invitation).id);
  }
}

void Roster::insert(const crdt::Record& record) {
  if (crdt::kind_of(record.key) == kInvitationKind) return insert_invitation(record);
  const auto entry = read_entry(cluster_, record);
  // An entry that was stored under former operator keys is ignored.
  if (!entry || validate(*entry)) return;
  if (!entries_[entry->member.node_key].emplace(record.key, *entry).second) return;
  if (const auto* token = std::get_if<TokenProof>(&entry->proof)) {
    spent_.emplace(entry->member.signing_key, token->permit.id);
  }
  ++revision_;
  fold();
}

const RosterStatus* Roster::find(const PublicKey& key) const {
  const auto found = members_.find(key);
  return found == members_.end() ? nullptr : &found->second;
}

bool Roster::joining(const PublicKey& key) const {
  const RosterStatus* status = find(key);
  return status != nullptr && status->member.state == RosterState::kJoining;
}

bool Roster::removed(const PublicKey& key) const {
  const RosterStatus* status = find(key);
  return status != nullptr && status->member.state == RosterState::kRemoved;
}

bool Roster::admits(const RosterEntry& entry) const {
  if (std::holds_alternative<OperatorProof>(entry.proof)) return true;
  const auto* token = std::get_if<TokenProof>(&entry.proof);
  if (token == nullptr || !signers_.contains(token->sponsor)) return false;
  // A node may not sponsor an entry with the token that it joined with. It could otherwise take
  // another name, or return under another key after its removal.
  return !spent_.contains({token->sponsor, token->permit.id});
}

// Iterates to a fixed point, because a sponsor may itself have joined with a token.
void Roster::fold() {
  signers_.clear();
  for (std::size_t before = 0;; before = signers_.size()) {
    for (const auto& [node, entries] : entries_) {
      for (const auto& [key, entry] : entries) {
        if (admits(entry)) signers_.insert(entry.member.signing_key);
      }
    }
    if (signers_.size() == before) break;
  }
  members_.clear();
  for (const auto& [node, entries] : entries_) {
    if (auto status = status_of(entries)) members_.emplace(node, std::move(*status));
  }
  flag_shared();
}

// Returns the entries that take effect, ordered by hash.
std::vector<const RosterEntry*> Roster::effective_entries(const Entries& entries) const {
  std::set<std::uint64_t> versions;
  std::multimap<std::uint64_t, const RosterEntry*> own;
  std::set<const RosterEntry*> counted;
  const auto count = [&](const RosterEntry& entry) {
    versions.insert(entry.member.version);
    counted.insert(&entry);
  };
  for (const auto& [key, entry] : entries) {
    if (admits(entry)) {
      count(entry);
    } else if (std::holds_alternative<SelfProof>(entry.proof)) {
      own.emplace(entry.member.version, &entry);
    }
  }
  const auto agrees = [&](const RosterEntry& entry) {
    return std::any_of(entries.begin(), entries.end(), [&](const auto& other) {
      return admits(other.second) && identity_of(other.second.member) == identity_of(entry.member);
    });
  };
  for (const auto& [version, entry] : own) {
    const bool follows = versions.contains(version) || versions.contains(version - 1);
    if (follows && agrees(*entry)) count(*entry);
  }
  std::vector<const RosterEntry*> ordered;
  for (const auto& [key, entry] : entries) {
    if (counted.contains(&entry)) ordered.push_back(&entry);
  }
  return ordered;
}

std::optional<RosterStatus> Roster::status_of(const Entries& entries) const {
  const std::vector<const RosterEntry*> effective_entries = this->effective_entries(entries);
  const RosterEntry* best = nullptr;
  for (const RosterEntry* entry : effective_entries) {  // The last of equal entries wins.
    if (best == nullptr || precedence_of(entry->member) >= precedence_of(best->member))
      best = entry;
  }
  if (best == nullptr) return std::nullopt;
  const bool contested =
      std::any_of(effective_entries.begin(), effective_entries.end(), [&](const auto* entry) {
        return entry->member.version == best->member.version && entry->member != best->member;
      });
  RosterStatus status{best->member, signer_of(*best), {}};
  if (contested && best->member.state != RosterState::kRemoved) {
    status.flags.push_back(RosterFlag::kVersionConflict);
  }
  return status;
}

// Flags the nodes that share a token, name, address or suffix.
void Roster::flag_shared() {
  std::map<TokenId, std::set<PublicKey>> tokens;
  std::map<std::string, std::set<PublicKey>> names;
  std::map<std::string, std::set<PublicKey>> addresses;
  std::map<char, std::set<PublicKey>> suffixes;
  for (const auto& [node, status] : members_) {
    if (status.member.state == RosterState::kRemoved) continue;
    names[status.member.name].insert(node);
    addresses[status.member.address].insert(node);
    suffixes[status.member.suffix].insert(node);
    for (const auto& [key, entry] : entries_.at(node)) {
      const auto* token = std::get_if<TokenProof>(&entry.proof);
      if (token != nullptr && admits(entry)) tokens[token->permit.id].insert(node);
    }
  }
  const auto flag = [&](const auto& shared, RosterFlag conflict) {
    for (const auto& [what, nodes] : shared) {
      if (nodes.size() < 2) continue;
      for (const PublicKey& node : nodes) members_.at(node).flags.push_back(conflict);
    }
  };
  if (crdt::injected(crdt::Bug::kSharedTokenUnflagged)) tokens.clear();
  flag(tokens, RosterFlag::kSharedToken);
  flag(names, RosterFlag::kSharedName);
  flag(addresses, RosterFlag::kSharedAddress);
  flag(suffixes, RosterFlag::kSharedSuffix);
}

Member Roster::successor(const PublicKey& key) const {
  const RosterStatus* status = find(key);
  CHECK(status != nullptr);
  Member next = status->member;
  ++next.version;
  return next;
}

crdt::Record Roster::removal_of(const PublicKey& key) const {
  const Entries& entries = entries_.at(key);
  const auto removal = std::find_if(entries.begin(), entries.end(), [&](const auto& entry) {
    return entry.second.member.state == RosterState::kRemoved && admits(entry.second);
  });
  CHECK(removal != entries.end());
  return to_record(cluster_, removal->second);
}

std::vector<crdt::Record> Roster::records(const PublicKey& first) const {
  std::vector<crdt::Record> all;
  const auto add = [&](const Entries& entries) {
    for (const auto& [key, entry] : entries) all.push_back(to_record(cluster_, entry));
  };
  if (entries_.contains(first)) add(entries_.at(first));
  for (const auto& [node, entries] : entries_) {
    if (node != first) add(entries);
  }
  return all;
}

std::vector<crdt::Record> Roster::lineage(const PublicKey& node) const {
  std::vector<crdt::Record> line;
  std::set<PublicKey> visited;
  // Follows all sponsors and skips visited nodes, because sponsorship can form a cycle.
  for (std::vector<PublicKey> due{node}; !due.empty();) {
    const auto next = entries_.find(due.back());
    due.pop_back();
    if (next == entries_.end() || !visited.insert(next->first).second) continue;
    bool by_operator = false;  // An operator's entry needs no sponsor.
    std::set<VerifyKey> sponsors;
    for (const auto& [key, entry] : next->second) {
      if (!admits(entry)) continue;
      line.push_back(to_record(cluster_, entry));
      const auto* token = std::get_if<TokenProof>(&entry.proof);
      if (token == nullptr) by_operator = true;
      if (token != nullptr) sponsors.insert(token->sponsor);
    }
    if (by_operator) continue;
    for (const auto& [other, entries] : entries_) {
      const bool sponsored = std::any_of(entries.begin(), entries.end(), [&](const auto& known) {
        return admits(known.second) && sponsors.contains(known.second.member.signing_key);
      });
      if (sponsored) due.push_back(other);
    }
  }
  if (line.empty()) return line;
  for (const auto& [key, entry] : entries_.at(node)) {
    crdt::Record record = to_record(cluster_, entry);
    if (std::find(line.begin(), line.end(), record) == line.end())
      line.push_back(std::move(record));
  }
  return line;
}

bool Roster::admission_valid(const PublicKey& node, crdt::WallTime now) const {
  const auto is_member = [&](const VerifyKey& key) {
    return std::any_of(members_.begin(), members_.end(), [&](const auto& entry) {
      const Member& member = entry.second.member;
      return member.signing_key == key && member.state != RosterState::kRemoved;
    });
  };
  const Entries& entries = entries_.at(node);
  return std::any_of(entries.begin(), entries.end(), [&](const auto& entry) {
    if (!admits(entry.second)) return false;
    const auto* token = std::get_if<TokenProof>(&entry.second.proof);
    if (token == nullptr || is_member(token->sponsor)) return true;
    return !withdrawn(token->permit.id) && now < token->permit.expires;
  });
}

std::vector<RosterEntry> Roster::joined_with(const TokenId& id) const {
  std::vector<RosterEntry> found;
  for (const auto& [node, entries] : entries_) {
    for (const auto& [key, entry] : entries) {
      const auto* token = std::get_if<TokenProof>(&entry.proof);
      if (token != nullptr && token->permit.id == id) found.push_back(entry);
    }
  }
  return found;
}

std::vector<Permit> Roster::outstanding(crdt::WallTime now) const {
  std::vector<Permit> found;
  for (const auto& [id, permit] : permits_) {
    if (permit.expires <= now || withdrawn(id) || !joined_with(id).empty()) continue;
    found.push_back(permit);
  }
  return found;
}

std::vector<std::string> Roster::waiting() const {
  std::vector<std::string> names;
  for (const auto& [node, entries] : entries_) {
    if (!members_.contains(node)) names.push_back(entries.begin()->second.member.name);
  }
  return names;
}

}  // namespace gossip
