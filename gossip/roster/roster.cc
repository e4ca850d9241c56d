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
    : cluster_(std::move(cluster)), operators_(std::move(operators)), keys_(operators_) {}

bool Roster::concerns(const crdt::Record& record) {
  const char kind = record.key.empty() ? '\0' : crdt::kind_of(record.key);
  return kind == kRosterKind || kind == kInvitationKind || kind == kRotationKind;
}

bool Roster::defer(const VerifyKey& signer, const crdt::Record& record) {
  if (keys_.knows(signer)) return false;
  deferred_.emplace(record_hash(record), record);
  return true;
}

bool Roster::add_rotation(const crdt::Record& record) {
  auto rotation = read_rotation(cluster_, record);
  if (!rotation || !keys_.insert(record.key, std::move(*rotation))) return false;
  operators_ = keys_.present();
  for (const auto& [hash, deferred] : std::exchange(deferred_, {})) add(deferred);
  return true;
}

bool Roster::add_invitation(const crdt::Record& record) {
  const auto invitation = read_invitation(cluster_, record);
  if (!invitation) return false;
  if (const auto* withdrawal = std::get_if<Withdrawal>(&*invitation)) {
    return !defer(withdrawal->operator_key, record) &&
           withdrawals_.emplace(record_hash(record), *withdrawal).second;
  }
  const auto& permit = std::get<Permit>(*invitation);
  if (!defer(permit.operator_key, record)) permits_[{permit.id, record_hash(record)}] = permit;
  return false;
}

bool Roster::add(const crdt::Record& record) {
  if (is_rotation(record)) return add_rotation(record);
  if (crdt::kind_of(record.key) == kInvitationKind) return add_invitation(record);
  const auto entry = read_entry(cluster_, record);
  if (!entry) return false;
  const VerifyKey* signer = operator_of(*entry);
  if (signer != nullptr && defer(*signer, record)) return false;
  if (const auto* token = std::get_if<TokenProof>(&entry->proof)) {
    spent_.emplace(entry->member.signing_key, token->permit.id);
  }
  return entries_[entry->member.node_key].emplace(record.key, *entry).second;
}

void Roster::insert(const crdt::Record& record) {
  if (!add(record)) return;
  ++revision_;
  fold();
}

const RosterStatus* Roster::find(const PublicKey& key) const {
  const auto found = members_.find(key);
  return found == members_.end() ? nullptr : &found->second;
}

const RosterStatus* Roster::find_even_unapproved(const PublicKey& key) const {
  const auto found = unapproved_.find(key);
  return found == unapproved_.end() ? find(key) : &found->second;
}

bool Roster::joining(const PublicKey& key) const {
  const RosterStatus* status = find_even_unapproved(key);
  return status != nullptr && status->member.state == RosterState::kJoining;
}

bool Roster::removed(const PublicKey& key) const {
  const RosterStatus* status = find(key);
  return status != nullptr && status->member.state == RosterState::kRemoved;
}

bool Roster::admits(const Entries::value_type& stored, Signers accepted) const {
  const auto& [key, entry] = stored;
  if (accepted == Signers::kPresent && void_.contains(key)) return false;
  if (std::holds_alternative<OperatorProof>(entry.proof)) return true;
  const auto* token = std::get_if<TokenProof>(&entry.proof);
  if (token == nullptr || !sponsors_.contains({accepted, token->sponsor})) return false;
  // A node may not sponsor an entry with the token that it joined with. It could otherwise take
  // another name, or return under another key after its removal.
  return !spent_.contains({token->sponsor, token->permit.id});
}

// Iterates to a fixed point, because a sponsor may itself have joined with a token.
void Roster::find_sponsors(Signers accepted) {
  std::size_t before = 0;
  do {
    before = sponsors_.size();
    for (const auto& [node, entries] : entries_) {
      for (const auto& entry : entries) {
        if (admits(entry, accepted)) sponsors_.emplace(accepted, entry.second.member.signing_key);
      }
    }
  } while (sponsors_.size() != before);
}

void Roster::fold() {
  judge_signers();
  sponsors_.clear();
  find_sponsors(Signers::kPresent);
  if (!void_.empty()) find_sponsors(Signers::kKnown);
  members_.clear();
  unapproved_.clear();
  for (const auto& [node, entries] : entries_) {
    auto status = status_of(entries, Signers::kPresent);
    const bool is_admitted = status.has_value();
    if (!is_admitted) status = status_of(entries, Signers::kKnown);
    if (!status) continue;
    // A node that a retired key both admitted and removed needs no decision, and stays removed.
    const bool is_gone = status->member.state == RosterState::kRemoved;
    if (!is_gone && !is_admitted) status->flags = {RosterFlag::kUnapproved};
    if (!is_gone && !void_removals(node).empty()) status->flags.push_back(RosterFlag::kVoidRemoval);
    (is_admitted || is_gone ? members_ : unapproved_).emplace(node, std::move(*status));
  }
  flag_shared();
}

// Returns the entries that take effect, ordered by hash.
std::vector<const RosterEntry*> Roster::effective_entries(const Entries& entries,
                                                          Signers accepted) const {
  std::set<std::uint64_t> versions;
  std::multimap<std::uint64_t, const RosterEntry*> own;
  std::set<const RosterEntry*> counted;
  const auto count = [&](const RosterEntry& entry) {
    versions.insert(entry.member.version);
    counted.insert(&entry);
  };
  for (const auto& stored : entries) {
    const RosterEntry& entry = stored.second;
    if (admits(stored, accepted)) {
      count(entry);
    } else if (std::holds_alternative<SelfProof>(entry.proof)) {
      own.emplace(entry.member.version, &entry);
    }
  }
  const auto agrees = [&](const RosterEntry& entry) {
    return std::any_of(entries.begin(), entries.end(), [&](const auto& other) {
      return admits(other, accepted) &&
             identity_of(other.second.member) == identity_of(entry.member);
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

std::optional<RosterStatus> Roster::status_of(const Entries& entries, Signers accepted) const {
  const std::vector<const RosterEntry*> effective_entries =
      this->effective_entries(entries, accepted);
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
    for (const auto& entry : entries_.at(node)) {
      const auto* token = std::get_if<TokenProof>(&entry.second.proof);
      if (token != nullptr && admits(entry, Signers::kPresent))
        tokens[token->permit.id].insert(node);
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
  const RosterStatus* status = find_even_unapproved(key);
  CHECK(status != nullptr);
  Member next = status->member;
  ++next.version;
  return next;
}

std::vector<crdt::Record> Roster::removal_of(const PublicKey& key) const {
  const RosterEntry* removal = nullptr;
  for (const auto& [record_key, entry] : entries_.at(key)) {
    if (entry.member.state != RosterState::kRemoved) continue;
    removal = &entry;
    if (!void_.contains(record_key)) break;
  }
  CHECK(removal != nullptr);
  std::vector<crdt::Record> notice = proof_of(std::get<OperatorProof>(removal->proof).key);
  notice.push_back(to_record(cluster_, *removal));
  return notice;
}

std::vector<crdt::Record> Roster::records(const PublicKey& first) const {
  std::vector<crdt::Record> all;
  const auto add = [&](const Entries& entries) {
    for (const auto& [key, entry] : entries) all.push_back(to_record(cluster_, entry));
  };
  if (entries_.contains(first)) add(entries_.at(first));
  for (crdt::Record& rotation : rotations()) all.push_back(std::move(rotation));
  for (const auto& [node, entries] : entries_) {
    if (node != first) add(entries);
  }
  return all;
}

std::vector<crdt::Record> Roster::lineage(const PublicKey& node) const {
  std::vector<crdt::Record> line;
  std::set<PublicKey> visited;
  const RosterStatus* status = find_even_unapproved(node);
  if (status == nullptr) return line;
  const bool is_admitted = sponsors_.contains({Signers::kPresent, status->member.signing_key});
  const Signers accepted = is_admitted ? Signers::kPresent : Signers::kKnown;
  // Follows all sponsors and skips visited nodes, because sponsorship can form a cycle.
  for (std::vector<PublicKey> due{node}; !due.empty();) {
    const auto next = entries_.find(due.back());
    due.pop_back();
    if (next == entries_.end() || !visited.insert(next->first).second) continue;
    bool by_operator = false;  // An operator's entry needs no sponsor.
    std::set<VerifyKey> sponsors;
    for (const auto& stored : next->second) {
      if (!admits(stored, accepted)) continue;
      const RosterEntry& entry = stored.second;
      line.push_back(to_record(cluster_, entry));
      const auto* token = std::get_if<TokenProof>(&entry.proof);
      if (token == nullptr) by_operator = true;
      if (token != nullptr) sponsors.insert(token->sponsor);
    }
    if (by_operator) continue;
    for (const auto& [other, entries] : entries_) {
      const bool sponsored = std::any_of(entries.begin(), entries.end(), [&](const auto& known) {
        return admits(known, accepted) && sponsors.contains(known.second.member.signing_key);
      });
      if (sponsored) due.push_back(other);
    }
  }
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
    if (!admits(entry, Signers::kPresent)) return false;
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
      if (token != nullptr && token->permit.id == id && !void_.contains(key))
        found.push_back(entry);
    }
  }
  return found;
}

std::vector<Permit> Roster::outstanding(crdt::WallTime now) const {
  std::vector<Permit> found;
  for (const auto& [key, permit] : permits_) {
    const TokenId& id = permit.id;
    if (permit.expires <= now || withdrawn(id) || !joined_with(id).empty()) continue;
    if (is_operator(permit.operator_key)) found.push_back(permit);
  }
  return found;
}

std::vector<std::string> Roster::waiting() const {
  std::vector<std::string> names;
  for (const auto& [node, entries] : entries_) {
    if (find_even_unapproved(node) == nullptr) names.push_back(entries.begin()->second.member.name);
  }
  return names;
}

}  // namespace gossip
