// Roster: who belongs to the cluster, folded from signed entries (gossip/roster/entry.h), and who
// was invited to (gossip/roster/invitation.h).
//
// Shape    a node is admitted by an operator's entry, or by a token's whose sponsor is admitted.
//          Its own entries count from then on, where they agree with what admitted it and come
//          right after a version that counts: a node cannot leap ahead of its operators. Of all
//          that count, the greatest (removed, version, state, hash) is how the node stands.
// Size     a few entries a node, one for each change of its state or address. Only members write
//          them: there is no other bound.
// Laws     the fold depends on the set of entries, not on their order, so peers with the same
//          records have the same roster. `removed` absorbs for ever. validate() depends on the
//          record alone, or stores would differ: tests/gossip/roster/roster_test.cc.
// Errors   a record that validate() names is not to be stored. What is odd but lawful (two keys
//          under one token, two entries of one version) stays, flagged until an operator decides.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "crdt/document/record.h"
#include "gossip/roster/entry.h"
#include "gossip/roster/invitation.h"

namespace gossip {

// How one node stands.
struct RosterStatus {
  Member member;
  std::string signed_by;           // For people: "operator 1f2e...", "token ... by ...", "itself".
  std::vector<std::string> flags;  // What an operator should look at.

  bool operator==(const RosterStatus&) const = default;
};

class Roster {
 public:
  // Without operators it is empty for ever: all peers are in configurations.
  Roster(std::string cluster, std::set<VerifyKey> operators);

  // Whether records of this kind say who belongs to the cluster, or may.
  [[nodiscard]] static bool concerns(const crdt::Record& record);

  // Why a record may not be stored; nothing where it may, or does not concern the roster.
  [[nodiscard]] std::optional<std::string> validate(const crdt::Record& record) const;

  // Takes a record that is stored and concerns it.
  void insert(const crdt::Record& record);

  // Counts up with every insert that brought something.
  [[nodiscard]] std::uint64_t revision() const { return revision_; }

  [[nodiscard]] const std::map<PublicKey, RosterStatus>& members() const { return members_; }
  [[nodiscard]] const RosterStatus* find(const PublicKey& key) const;
  [[nodiscard]] bool joining(const PublicKey& key) const;
  [[nodiscard]] bool removed(const PublicKey& key) const;
  // The entry that says so. REQUIRES removed().
  [[nodiscard]] crdt::Record removal_of(const PublicKey& key) const;

  [[nodiscard]] bool is_operator(const VerifyKey& key) const { return operators_.contains(key); }

  // The entry by which `key` stands now, with its next version. REQUIRES a member.
  [[nodiscard]] Member successor(const PublicKey& key) const;

  // All entries, those about `first` before the others.
  [[nodiscard]] std::vector<crdt::Record> records(const PublicKey& first) const;

  // What let `node` in: its entries, its sponsor's, and so on to an operator's word; then the rest
  // of its own. Nothing where it is no member.
  [[nodiscard]] std::vector<crdt::Record> lineage(const PublicKey& node) const;

  // Whether whoever let `node` in may still do so: an operator, a member, or, for as long as the
  // token would have lasted, one that was removed since. Its key may be in anybody's hands, and so
  // may a token that it never used. REQUIRES a member.
  [[nodiscard]] bool admission_valid(const PublicKey& node, crdt::WallTime now) const;

  // The nodes that joined with this token, and their entries.
  [[nodiscard]] std::vector<RosterEntry> joined_with(const TokenId& token) const;

  // The permits of tokens that may still be used: given out, not used, neither withdrawn nor
  // expired.
  [[nodiscard]] std::vector<Permit> outstanding(crdt::WallTime now) const;
  [[nodiscard]] bool withdrawn(const TokenId& token) const { return withdrawn_.contains(token); }

  // Nodes whose entry is stored here and whose sponsor is not known here (yet).
  [[nodiscard]] std::vector<std::string> waiting() const;

  [[nodiscard]] const std::string& cluster() const { return cluster_; }
  [[nodiscard]] const std::set<VerifyKey>& operators() const { return operators_; }

 private:
  // A node's entries, by their record's key, which ends with the content's hash.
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
  std::set<std::pair<VerifyKey, TokenId>> spent_;  // Who joined with which token.
  std::map<TokenId, Permit> permits_;
  std::set<TokenId> withdrawn_;
  std::uint64_t revision_ = 0;
};

}  // namespace gossip
