// Computes the cluster's members from signed entries (gossip/roster/entry.h), and tracks the
// invitations (gossip/roster/invitation.h).
//
// A node is admitted by an operator's entry, or by a token entry whose sponsor is admitted. Its
// self-signed entries take effect if they agree with an admitting entry and do not skip a version,
// so a node cannot outrun its operators. The effective entry with the greatest (removed, version,
// state, hash) determines the node's status.
//
// After a rotation (gossip/roster/key_history.h), a retired key's record is *void* unless the
// rotation keeps it. A node that only void entries admit is *unapproved*, and is not a member.
//
// Invariants:
// 1. The result depends only on the set of entries, not on their order. Peers with the same records
//    therefore have the same roster.
// 2. Removal is permanent, unless it is void. The member is then flagged.
// 3. Whether a peer's record is stored does not depend on other records. Otherwise stores would
//    diverge.
//
// Valid entries that conflict, such as two keys with one token or two entries of one version, are
// kept and flagged until an operator resolves them. A node has one entry per change of its state or
// address. The only limit on their number is that only members write them.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "crdt/document/record.h"
#include "gossip/roster/entry.h"
#include "gossip/roster/flag.h"
#include "gossip/roster/invitation.h"
#include "gossip/roster/key_history.h"

namespace gossip {

// One node's current state in the roster.
struct RosterStatus {
  Member member;
  std::string signed_by;  // For display: "operator KEY", "token ID, sponsor KEY" or "itself".
  std::vector<RosterFlag> flags;  // Conflicts that an operator should resolve.

  bool operator==(const RosterStatus&) const = default;
};

// The operator keys whose signatures are accepted.
enum class Signers {
  kAny,      // For replication, in which a record can arrive before the rotation to its key.
  kKnown,    // The present and the retired keys.
  kPresent,  // The present keys, and the retired ones for records that a rotation keeps.
};

// Returns the key that signed the entry or its permit, or nullptr for a self-signed entry.
[[nodiscard]] const VerifyKey* operator_of(const RosterEntry& entry);

class Roster {
 public:
  // `operators` are the cluster's first keys. Without any, the roster stays empty, and the
  // configuration lists all peers.
  Roster(std::string cluster, std::set<VerifyKey> operators);

  // Returns whether the record's kind is that of an entry, an invitation or a rotation.
  [[nodiscard]] static bool concerns(const crdt::Record& record);

  // Returns why the record must not be stored. Returns nullopt if it is valid or !concerns(record).
  [[nodiscard]] std::optional<std::string> validate(const crdt::Record& record,
                                                    Signers accepted = Signers::kPresent) const;

  // Adds a stored record. REQUIRES concerns(record).
  void insert(const crdt::Record& record);

  // Inserts those of `records` that are rotations and continue from the present keys, and returns
  // them. For input that does not come from a member: retired keys must not start another branch.
  std::vector<crdt::Record> follow_rotations(std::vector<crdt::Record> records);

  // Increases whenever the members may have changed.
  [[nodiscard]] std::uint64_t revision() const { return revision_; }

  [[nodiscard]] const std::map<PublicKey, RosterStatus>& members() const { return members_; }
  [[nodiscard]] const RosterStatus* find(const PublicKey& key) const;
  [[nodiscard]] const std::map<PublicKey, RosterStatus>& unapproved() const { return unapproved_; }
  [[nodiscard]] const RosterStatus* find_even_unapproved(const PublicKey& key) const;
  [[nodiscard]] bool joining(const PublicKey& key) const;
  [[nodiscard]] bool removed(const PublicKey& key) const;
  // Returns the entry that removed the node, after the proof of its key. REQUIRES removed(key).
  [[nodiscard]] std::vector<crdt::Record> removal_of(const PublicKey& key) const;
  // Returns an id for each void removal of the node that no operator has withdrawn.
  // REQUIRES find_even_unapproved(node).
  [[nodiscard]] std::vector<TokenId> void_removals(const PublicKey& node) const;

  [[nodiscard]] bool is_operator(const VerifyKey& key) const { return operators_.contains(key); }

  // Returns the node's current Member with the next version. REQUIRES find_even_unapproved(key).
  [[nodiscard]] Member successor(const PublicKey& key) const;

  // Returns the entries about `first`, the rotations, and all other entries.
  [[nodiscard]] std::vector<crdt::Record> records(const PublicKey& first) const;
  [[nodiscard]] std::vector<crdt::Record> rotations() const;
  [[nodiscard]] std::vector<crdt::Record> withdrawals() const;
  // See KeyHistory::proof_of().
  [[nodiscard]] std::vector<crdt::Record> proof_of(const VerifyKey& key) const;
  // Returns what a rotation must keep for the members to stay as they are. Unused tokens end.
  [[nodiscard]] std::set<RecordHash> records_to_keep() const;

  // Returns the chain that admitted `node`: its admitting entries, its sponsor's, and so on up to
  // an operator's. The node's other entries follow. Empty unless find_even_unapproved(node).
  [[nodiscard]] std::vector<crdt::Record> lineage(const PublicKey& node) const;

  // Returns whether `node` was admitted by an operator, by a current member, or by a removed member
  // with a token that is neither expired nor withdrawn. A removed member's key and its unused
  // tokens may have been stolen. REQUIRES find(node) != nullptr.
  [[nodiscard]] bool admission_valid(const PublicKey& node, crdt::WallTime now) const;

  // Returns the entries of the nodes that joined with this token.
  [[nodiscard]] std::vector<RosterEntry> joined_with(const TokenId& token) const;

  // Returns the permits of the tokens that are not used, withdrawn or expired.
  [[nodiscard]] std::vector<Permit> outstanding(crdt::WallTime now) const;
  [[nodiscard]] bool withdrawn(const TokenId& token) const { return withdrawn_.contains(token); }

  // Returns the names of the nodes that have an entry but whose sponsor is not known yet.
  [[nodiscard]] std::vector<std::string> waiting() const;

  [[nodiscard]] const std::string& cluster() const { return cluster_; }
  [[nodiscard]] const KeyHistory& keys() const { return keys_; }
  // The present operator keys.
  [[nodiscard]] const std::set<VerifyKey>& operators() const { return operators_; }

 private:
  // One node's entries by record key, which ends with the hash of the contents.
  using Entries = std::map<crdt::Bytes, RosterEntry>;

  [[nodiscard]] static RecordHash hash_in(crdt::BytesView entry_key);
  [[nodiscard]] bool in_force(const VerifyKey& signer, const crdt::Record& record) const;
  // These return whether the members may have changed.
  bool add(const crdt::Record& record);
  bool add_rotation(const crdt::Record& record);
  bool add_invitation(const crdt::Record& record);
  // Sets the record aside if its signer is unknown.
  bool defer(const VerifyKey& signer, const crdt::Record& record);
  void judge_signers();
  void find_sponsors(Signers accepted);
  void fold();
  [[nodiscard]] bool admits(const Entries::value_type& stored, Signers accepted) const;
  [[nodiscard]] std::vector<const RosterEntry*> effective_entries(const Entries& entries,
                                                                  Signers accepted) const;
  [[nodiscard]] std::optional<RosterStatus> status_of(const Entries& entries,
                                                      Signers accepted) const;
  void flag_shared();

  std::string cluster_;
  std::set<VerifyKey> operators_;
  std::map<PublicKey, Entries> entries_;
  std::map<PublicKey, RosterStatus> members_;
  std::set<std::pair<Signers, VerifyKey>> sponsors_;  // The nodes that these signers admit.
  std::set<std::pair<VerifyKey, TokenId>> spent_;  // Each joiner's key and the token that it used.
  std::map<std::pair<TokenId, RecordHash>, Permit> permits_;
  std::set<TokenId> withdrawn_;
  std::uint64_t revision_ = 0;
  KeyHistory keys_;
  std::map<RecordHash, Withdrawal> withdrawals_;
  std::map<RecordHash, crdt::Record> deferred_;
  std::set<crdt::Bytes> void_;  // The record keys of the void entries.
  std::map<PublicKey, RosterStatus> unapproved_;
};

}  // namespace gossip
