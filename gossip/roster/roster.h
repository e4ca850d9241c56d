// Computes the cluster's members from signed entries (gossip/roster/entry.h), and tracks the
// invitations (gossip/roster/invitation.h).
//
// A node is admitted by an operator's entry, or by a token entry whose sponsor is admitted. Its
// self-signed entries take effect if they agree with an admitting entry and do not skip a version,
// so a node cannot outrun its operators. The effective entry with the greatest (removed, version,
// state, hash) determines the node's status.
//
// Invariants:
// 1. The result depends only on the set of entries, not on their order. Peers with the same records
//    therefore have the same roster.
// 2. Removal is permanent.
// 3. The result of validate() does not depend on other records. Otherwise stores would diverge.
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

namespace gossip {

// One node's current state in the roster.
struct RosterStatus {
  Member member;
  std::string signed_by;  // For display: "operator KEY", "token ID, sponsor KEY" or "itself".
  std::vector<RosterFlag> flags;  // Conflicts that an operator should resolve.

  bool operator==(const RosterStatus&) const = default;
};

class Roster {
 public:
  // Without operators the roster stays empty, and the configuration lists all peers.
  Roster(std::string cluster, std::set<VerifyKey> operators);

  // Returns whether the record's kind is that of an entry or an invitation.
  [[nodiscard]] static bool concerns(const crdt::Record& record);

  // Returns why the record must not be stored. Returns nullopt if it is valid or !concerns(record).
  [[nodiscard]] std::optional<std::string> validate(const crdt::Record& record) const;

  // Adds a stored record. REQUIRES concerns(record).
  void insert(const crdt::Record& record);

  // Increases whenever insert() adds a new entry.
  [[nodiscard]] std::uint64_t revision() const { return revision_; }

  [[nodiscard]] const std::map<PublicKey, RosterStatus>& members() const { return members_; }
  [[nodiscard]] const RosterStatus* find(const PublicKey& key) const;
  [[nodiscard]] bool joining(const PublicKey& key) const;
  [[nodiscard]] bool removed(const PublicKey& key) const;
  // Returns the entry that removed the node. REQUIRES removed(key).
  [[nodiscard]] crdt::Record removal_of(const PublicKey& key) const;

  [[nodiscard]] bool is_operator(const VerifyKey& key) const { return operators_.contains(key); }

  // Returns the node's current Member with the next version. REQUIRES find(key) != nullptr.
  [[nodiscard]] Member successor(const PublicKey& key) const;

  // Returns all entries, starting with those about `first`.
  [[nodiscard]] std::vector<crdt::Record> records(const PublicKey& first) const;

  // Returns the chain that admitted `node`: its admitting entries, its sponsor's, and so on up to
  // an operator's. The node's other entries follow. Empty if it was not admitted.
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
  [[nodiscard]] const std::set<VerifyKey>& operators() const { return operators_; }

 private:
  // One node's entries by record key, which ends with the hash of the contents.
  using Entries = std::map<crdt::Bytes, RosterEntry>;

  [[nodiscard]] std::optional<std::string> validate(const RosterEntry& entry) const;
  [[nodiscard]] std::optional<std::string> validate(const Invitation& invitation) const;
  void insert_invitation(const crdt::Record& record);
  void fold();
  [[nodiscard]] bool admits(const RosterEntry& entry) const;
  [[nodiscard]] std::vector<const RosterEntry*> effective_entries(const Entries& entries) const;
  [[nodiscard]] std::optional<RosterStatus> status_of(const Entries& entries) const;
  void flag_shared();

  std::string cluster_;
  std::set<VerifyKey> operators_;
  std::map<PublicKey, Entries> entries_;
  std::map<PublicKey, RosterStatus> members_;
  std::set<VerifyKey> signers_;
  std::set<std::pair<VerifyKey, TokenId>> spent_;  // Each joiner's key and the token that it used.
  std::map<TokenId, Permit> permits_;
  std::set<TokenId> withdrawn_;
  std::uint64_t revision_ = 0;
};

}  // namespace gossip
