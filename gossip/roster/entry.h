// A RosterEntry is a signed statement about one member. A Permit is an operator's signed permission
// for one new node to join.
//
// An entry is a Member and one of three proofs:
// - Operator: signed with an operator's key. It may state anything.
// - Token: signed by the joiner with its node key and with a token, whose permit an operator
//   signed. The sponsor checks the expiry and countersigns. It may state only that the node joins.
// - Self: signed by the node. It may change the address, and set the state to joining, active or
//   draining.
//
// An entry is stored as an immutable record (crdt/document/record.h), whose key is kRosterKind, the
// node key and a hash of the contents. Each entry has exactly one encoding. An entry that exceeds a
// limit or has a wrong signature is rejected.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "crdt/document/record.h"
#include "gossip/crypto/noise_keys.h"
#include "gossip/crypto/signing_keys.h"

namespace gossip {

inline constexpr char kRosterKind = 'r';
inline constexpr std::size_t kEntryBytesMax = 2'048;        // Twice the size of the longest entry.
inline constexpr std::size_t kMemberNameBytesMax = 64;      // As in the configuration.
inline constexpr std::size_t kMemberAddressBytesMax = 260;  // A DNS name of 253 bytes and a port.
inline constexpr std::size_t kClusterNameBytesMax = 64;
// The highest version of a self-signed entry. A node moves or returns at most a few times a day. An
// operator can always sign a higher version.
inline constexpr std::uint64_t kSelfVersionMax = 1 << 20;

// Among entries of one version, a later enumerator overrides an earlier one.
enum class RosterState : std::uint8_t { kJoining, kActive, kDraining, kRemoved };

[[nodiscard]] std::string_view name_of(RosterState state);

struct Member {
  PublicKey node_key;     // The identity that the node proves on links.
  VerifyKey signing_key;  // `node_key` in the form for signatures (gossip/crypto/node_signature.h).
  std::string name;       // The name that operators use.
  std::string address;    // "host:port" to dial.
  char suffix = 'a';      // The task-number suffix.
  RosterState state = RosterState::kJoining;
  std::uint64_t version = 1;

  bool operator==(const Member&) const = default;
};

using TokenId = std::array<std::uint8_t, 16>;

struct Permit {
  TokenId id{};
  crdt::WallTime expires;  // Whole seconds.
  char suffix = 'a';
  VerifyKey token_key;     // The holder of this key's seed may join once.
  VerifyKey operator_key;  // The key that made `signature`.
  Signature signature;

  bool operator==(const Permit&) const = default;
};

struct OperatorProof {
  VerifyKey key;
  Signature signature;

  bool operator==(const OperatorProof&) const = default;
};

// Proves that a joiner holds both its token and its node key. Without the second signature, a
// member with a token could sponsor an entry for another node's key, and mislead an operator.
struct JoinerProof {
  Signature token;
  Signature node;

  bool operator==(const JoinerProof&) const = default;
};

struct TokenProof {
  Permit permit;
  JoinerProof joiner;
  VerifyKey sponsor;
  Signature countersignature;

  bool operator==(const TokenProof&) const = default;
};

struct SelfProof {
  Signature signature;

  bool operator==(const SelfProof&) const = default;
};

struct RosterEntry {
  Member member;
  std::variant<OperatorProof, TokenProof, SelfProof> proof;

  bool operator==(const RosterEntry&) const = default;
};

[[nodiscard]] Permit make_permit(const std::string& cluster, const SigningSeed& operator_seed,
                                 const TokenId& id, crdt::WallTime expires, char suffix,
                                 const VerifyKey& token_key);
[[nodiscard]] bool permit_verifies(const std::string& cluster, const Permit& permit);

[[nodiscard]] RosterEntry sign_as_operator(const std::string& cluster, const Member& member,
                                           const SigningSeed& seed);
[[nodiscard]] RosterEntry sign_as_self(const std::string& cluster, const Member& member,
                                       const PrivateKey& identity);
// The joiner signs its request. The sponsor verifies and countersigns it.
[[nodiscard]] JoinerProof sign_as_joiner(const std::string& cluster, const Member& member,
                                         const Permit& permit, const SigningSeed& token_seed,
                                         const PrivateKey& identity);
[[nodiscard]] bool joiner_verifies(const std::string& cluster, const Member& member,
                                   const Permit& permit, const JoinerProof& joiner);
[[nodiscard]] RosterEntry countersign(const std::string& cluster, const Member& member,
                                      const Permit& permit, const JoinerProof& joiner,
                                      const PrivateKey& sponsor);

// Encodes an entry for storage and replication. The record includes the cluster's name, so that an
// entry of another cluster is recognized.
[[nodiscard]] crdt::Record to_record(const std::string& cluster, const RosterEntry& entry);

// Rebuilds an entry's record from its value. Does not verify signatures.
[[nodiscard]] crdt::Result<crdt::Record> to_record(crdt::BytesView value);

// Decodes a record of kRosterKind, and checks its format, key, cluster and signatures. The Roster
// decides whether the signer is authorized.
[[nodiscard]] crdt::Result<RosterEntry> read_entry(const std::string& cluster,
                                                   const crdt::Record& record);

// Encodings of the parts, for tokens and join requests.
[[nodiscard]] crdt::Bytes encode(const Member& member);
[[nodiscard]] crdt::Bytes encode(const Permit& permit);
[[nodiscard]] crdt::Bytes encode(const JoinerProof& joiner);
[[nodiscard]] crdt::Result<Member> decode_member(crdt::BytesView bytes);
[[nodiscard]] crdt::Result<Permit> decode_permit(crdt::BytesView bytes);

// Return the first 16 hexadecimal digits, for display.
[[nodiscard]] std::string short_key(const PublicKey& key);
[[nodiscard]] std::string short_id(const TokenId& id);

}  // namespace gossip
