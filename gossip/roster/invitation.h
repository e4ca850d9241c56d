// Invitations record the tokens that were issued, so that no task-number suffix is reserved twice
// and an operator can withdraw a token.
//
// They are immutable records (crdt/document/record.h). The key is kInvitationKind, the token's id
// and a tag: 'p' for the token's Permit, or 'w' for its Withdrawal, after which it admits no node.
// A record takes about 250 bytes. They are never deleted, because tokens are few.
#pragma once

#include <string>
#include <variant>

#include "crdt/base/result.h"
#include "crdt/document/record.h"
#include "gossip/roster/entry.h"

namespace gossip {

inline constexpr char kInvitationKind = 'i';

struct Withdrawal {
  TokenId id{};
  VerifyKey operator_key;
  Signature signature;

  bool operator==(const Withdrawal&) const = default;
};

using Invitation = std::variant<Permit, Withdrawal>;

[[nodiscard]] Withdrawal withdraw(const std::string& cluster, const SigningSeed& operator_seed,
                                  const TokenId& id);

[[nodiscard]] crdt::Record to_record(const std::string& cluster, const Invitation& invitation);

// Rebuilds an invitation's record from its value. Does not verify the signature.
[[nodiscard]] crdt::Result<crdt::Record> invitation_record(crdt::BytesView value);

// Decodes a record of kInvitationKind, and checks its format, cluster and signature. The Roster
// decides whether the signer is an operator.
[[nodiscard]] crdt::Result<Invitation> read_invitation(const std::string& cluster,
                                                       const crdt::Record& record);

}  // namespace gossip
