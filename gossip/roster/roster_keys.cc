// The parts of Roster that judge a record by its operator key.
#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "gossip/roster/roster.h"

namespace gossip {
namespace {

// An operator key on which a record depends.
struct RecordSigner {
  VerifyKey key;
  std::string refusal;  // Lacks only the reason, such as "is not an operator".
};

crdt::Result<std::optional<RecordSigner>> read_signer(const std::string& cluster,
                                                      const crdt::Record& record) {
  const auto by = [](const VerifyKey& key, const std::string& before, const char* after = " ") {
    return std::optional(RecordSigner{key, before + to_hex(key).substr(0, 16) + after});
  };
  if (is_rotation(record)) {
    const auto rotation = read_rotation(cluster, record);
    if (!rotation) return crdt::Error("a key rotation was refused: " + rotation.error().message);
    return by(*rotation->from.begin(), "a key rotation was refused: its signer ");
  }
  if (crdt::kind_of(record.key) == kInvitationKind) {
    const auto invitation = read_invitation(cluster, record);
    if (!invitation) return crdt::Error("an invitation was refused: " + invitation.error().message);
    return by(std::visit([](const auto& kind) { return kind.operator_key; }, *invitation),
              "an invitation was refused: its signer ");
  }
  const auto entry = read_entry(cluster, record);
  if (!entry) return crdt::Error("a roster entry was refused: " + entry.error().message);
  const VerifyKey* key = operator_of(*entry);
  if (key == nullptr) return std::optional<RecordSigner>();
  const std::string about = "a roster entry about " + entry->member.name + " (" +
                            short_key(entry->member.node_key) + ") was refused: ";
  if (std::holds_alternative<OperatorProof>(entry->proof)) return by(*key, about + "its signer ");
  return by(*key, about + "its token is signed by ", ", who ");
}

}  // namespace

const VerifyKey* operator_of(const RosterEntry& entry) {
  if (const auto* by = std::get_if<OperatorProof>(&entry.proof)) return &by->key;
  const auto* token = std::get_if<TokenProof>(&entry.proof);
  return token == nullptr ? nullptr : &token->permit.operator_key;
}

std::optional<std::string> Roster::validate(const crdt::Record& record, Signers accepted) const {
  if (!concerns(record)) return std::nullopt;
  const auto read = read_signer(cluster_, record);
  if (!read) return read.error().message;
  const std::optional<RecordSigner>& signer = *read;
  if (!signer || (accepted == Signers::kAny && !operators_.empty())) return std::nullopt;
  if (!keys_.knows(signer->key)) return signer->refusal + "is not an operator of this cluster";
  if (is_rotation(record) && !keys_.counts(read_rotation(cluster_, record).value())) {
    return "a key rotation was refused: all operator keys must sign it";
  }
  if (accepted != Signers::kPresent || in_force(signer->key, record)) return std::nullopt;
  return signer->refusal + "was replaced; use the present operator key";
}

bool Roster::in_force(const VerifyKey& signer, const crdt::Record& record) const {
  return is_operator(signer) || keys_.kept().contains(record_hash(record));
}

// Finds the entries and withdrawals that the present keys and the rotations leave in force.
void Roster::judge_signers() {
  void_.clear();
  for (const auto& [node, entries] : entries_) {
    for (const auto& [key, entry] : entries) {
      const VerifyKey* signer = operator_of(entry);
      if (signer == nullptr || is_operator(*signer)) continue;
      if (!keys_.kept().contains(hash_in(key))) void_.insert(key);
    }
  }
  if (crdt::injected(crdt::Bug::kReplacedKeyCounts)) void_.clear();
  withdrawn_.clear();
  for (const auto& [hash, withdrawal] : withdrawals_) {
    if (is_operator(withdrawal.operator_key) || keys_.kept().contains(hash)) {
      withdrawn_.insert(withdrawal.id);
    }
  }
}

RecordHash Roster::hash_in(crdt::BytesView entry_key) {
  RecordHash hash;
  std::ranges::copy(entry_key.substr(entry_key.size() - hash.size()), hash.begin());
  return hash;
}

std::set<RecordHash> Roster::records_to_keep() const {
  std::set<RecordHash> kept = keys_.kept();
  for (const auto& [node, entries] : entries_) {
    for (const auto& entry : entries) {
      if (admits(entry, Signers::kPresent)) kept.insert(hash_in(entry.first));
    }
  }
  for (const auto& [hash, withdrawal] : withdrawals_) {
    if (is_operator(withdrawal.operator_key)) kept.insert(hash);
  }
  return kept;
}

std::vector<TokenId> Roster::void_removals(const PublicKey& node) const {
  std::vector<TokenId> ids;
  for (const auto& [key, entry] : entries_.at(node)) {
    if (entry.member.state != RosterState::kRemoved || !void_.contains(key)) continue;
    TokenId id;
    const RecordHash hash = hash_in(key);
    std::copy_n(hash.begin(), id.size(), id.begin());
    if (!withdrawn(id)) ids.push_back(id);
  }
  return ids;
}

std::vector<crdt::Record> Roster::withdrawals() const {
  std::vector<crdt::Record> all;
  all.reserve(withdrawals_.size());
  for (const auto& [hash, withdrawal] : withdrawals_) {
    all.push_back(to_record(cluster_, withdrawal));
  }
  return all;
}

std::vector<crdt::Record> Roster::rotations() const {
  std::vector<crdt::Record> all;
  for (const Rotation& rotation : keys_.rotations()) all.push_back(to_record(cluster_, rotation));
  return all;
}

std::vector<crdt::Record> Roster::proof_of(const VerifyKey& key) const {
  std::vector<crdt::Record> chain;
  for (const Rotation& rotation : keys_.proof_of(key)) {
    chain.push_back(to_record(cluster_, rotation));
  }
  return chain;
}

std::vector<crdt::Record> Roster::follow_rotations(std::vector<crdt::Record> records) {
  // Within a generation, a full form goes last, because it retires the signers of the others.
  std::ranges::stable_sort(records, {}, [](const crdt::Record& record) {
    return std::pair(record.key.substr(0, 2), record.value.size());
  });
  std::vector<crdt::Record> followed;
  for (crdt::Record& record : records) {
    if (!is_rotation(record) || validate(record, Signers::kPresent)) continue;
    insert(record);
    followed.push_back(std::move(record));
  }
  return followed;
}

}  // namespace gossip
