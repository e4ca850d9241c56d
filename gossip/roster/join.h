// Both ends of the protocol by which an unknown node becomes a member. It performs no I/O.
//
// 1. The joiner dials a sponsor, which is an existing member, and sends a plaintext preamble: a
//    16-bit length that no handshake message has, a version and the token's id.
// 2. Both run Noise XXpsk3 with the token's pre-shared key (gossip/crypto/secure_channel.h).
// 3. The joiner sends one frame with the permit and its Member (joining, version 1), signed with
//    the token and the node's key.
// 4. The sponsor sends one frame and closes the connection. The frame holds either a refusal,
//    worded for the user of `muster join`, or the countersigned entry, the rest of the roster, the
//    operator keys and the secrets. Entries beyond kJoinEntriesBytesMax replicate later.
//
// A sponsor admits only one key per token. An answer can be lost, so the same key may ask again and
// gets the same answer, even if the token has expired since.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "crdt/base/rng.h"
#include "gossip/crypto/secure_channel.h"
#include "gossip/roster/roster.h"
#include "gossip/roster/token.h"

namespace gossip {

// Half a frame, or about a thousand entries.
inline constexpr std::size_t kJoinEntriesBytesMax = 512 << 10;
inline constexpr std::size_t kJoinSecretsBytesMax = 64 << 10;

// The size of the preamble, including its length field.
inline constexpr std::size_t kJoinPreambleBytes = 2 + 1 + sizeof(TokenId);
[[nodiscard]] crdt::Bytes join_preamble(const TokenId& id);
// Returns whether a stream that starts with these two bytes comes from a joiner.
[[nodiscard]] bool begins_join_preamble(crdt::BytesView first_two);
// REQUIRES preamble.size() == kJoinPreambleBytes.
[[nodiscard]] crdt::Result<TokenId> read_join_preamble(crdt::BytesView preamble);

struct JoinRequest {
  Permit permit;
  Member member;
  JoinerProof joiner;

  bool operator==(const JoinRequest&) const = default;
};

struct JoinAnswer {
  std::string refusal;  // Empty if the joiner is admitted. Only then are the other fields valid.
  // The roster, starting with the joiner's own entries, and its shares of rotated secrets.
  std::vector<crdt::Record> entries;
  std::vector<VerifyKey> operators;
  PreSharedKey cluster_secret;
  crdt::Bytes secrets;  // The sponsor's Config::member_secrets.

  bool operator==(const JoinAnswer&) const = default;
};

// Builds the request to join under `name`, reachable at `address`.
[[nodiscard]] JoinRequest request_to_join(const Token& token, const PrivateKey& identity,
                                          const std::string& name, const std::string& address);

[[nodiscard]] crdt::Bytes encode(const JoinRequest& request);
[[nodiscard]] crdt::Bytes encode(const JoinAnswer& answer);
[[nodiscard]] crdt::Result<JoinRequest> decode_join_request(crdt::BytesView bytes);
[[nodiscard]] crdt::Result<JoinAnswer> decode_join_answer(crdt::BytesView bytes);

// Returns the sponsor's refusal, or why its answer cannot be trusted. Returns nullopt if the joiner
// is admitted.
[[nodiscard]] std::optional<crdt::Error> fault_of(const Token& token, const JoinAnswer& answer);

// Returns the entry that admits `node`, which is the key that the handshake proved. An error is the
// refusal to send to the joiner.
[[nodiscard]] crdt::Result<RosterEntry> validate_join(const Roster& roster,
                                                      const JoinRequest& request,
                                                      const PublicKey& node, crdt::WallTime now,
                                                      const PrivateKey& sponsor);

// Returns the channel settings for either end of a join connection. They allow any remote key.
[[nodiscard]] SecureChannelConfig joining_channel(Role role, const std::string& cluster,
                                                  const TokenId& id, const PrivateKey& identity,
                                                  const PreSharedKey& key);

// The joiner's end of a connection to one sponsor.
class Joiner {
 public:
  // REQUIRES that `sponsor` is in token.sponsors.
  Joiner(const Token& token, const Sponsor& sponsor, const PrivateKey& identity,
         const JoinRequest& request, crdt::Rng& rng);

  [[nodiscard]] crdt::Bytes start();

  // Whether the request was sent. From then on, the token may have been used up.
  [[nodiscard]] bool asked() const { return asked_; }

  // Returns the bytes to send. answer() is set once the answer has arrived. An error ends the
  // attempt.
  [[nodiscard]] crdt::Result<crdt::Bytes> receive(crdt::BytesView bytes);

  [[nodiscard]] const std::optional<JoinAnswer>& answer() const { return answer_; }

 private:
  TokenId id_;
  JoinRequest request_;
  SecureChannel channel_;
  bool asked_ = false;
  std::optional<JoinAnswer> answer_;
};

}  // namespace gossip
