// A token holds everything that `muster join TOKEN` needs. An operator issues it for one new node.
//
// Its text is "muster-join-1." followed by base64url of the permit, the cluster's name, the hash of
// the operator keys, the token's seed, the pre-shared key of the join connection, the sponsors and
// a checksum. Anyone who has it can join once before it expires, so it must be kept secret.
#pragma once

#include <array>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "gossip/roster/entry.h"

namespace gossip {

inline constexpr std::size_t kSponsorsMax = 8;  // Enough that one of them is probably up.
inline constexpr std::size_t kTokenTextBytesMax = 8'192;

// The hash of all operator keys. The joiner checks the keys that the sponsor sends against it.
using OperatorsHash = std::array<std::uint8_t, 32>;
[[nodiscard]] OperatorsHash hash_of(const std::set<VerifyKey>& operators);

// A member through which the node can join.
struct Sponsor {
  std::string address;
  PublicKey key;

  bool operator==(const Sponsor&) const = default;
};

struct Token {
  std::string cluster;
  Permit permit;
  OperatorsHash operators{};
  SigningSeed seed;  // The private half of permit.token_key.
  PreSharedKey pre_shared_key;
  std::vector<Sponsor> sponsors;

  bool operator==(const Token&) const = default;
};

// Derives the pre-shared key of the join connection for this token.
[[nodiscard]] PreSharedKey joining_key(const PreSharedKey& cluster_secret, const TokenId& id);

// The result is secret. The name is a warning not to log it.
[[nodiscard]] std::string exposed_text(const Token& token);
[[nodiscard]] crdt::Result<Token> token_from_text(std::string_view text);

}  // namespace gossip
