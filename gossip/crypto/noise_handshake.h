// One Noise XX handshake, or XXpsk3 if a pre-shared key is given. It performs no I/O.
//
// The three messages are:
// 1. -> e
// 2. <- e, ee, s, es
// 3. -> s, se, and psk in XXpsk3
//
// Each message carries a payload and has at most kNoiseMessageBytesMax bytes. The first payload is
// public: it is plaintext in XX, and under a key that anyone can compute in XXpsk3. Any initiator
// can read the second. Only the responder whose static key the initiator has verified can read the
// third.
//
// After an error, every later call returns the same error. A call out of turn is a bug.
//
// See the Noise Protocol Framework, revision 34, sections 5.3, 7.5 and 9.
#pragma once

#include <optional>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/base/rng.h"
#include "gossip/crypto/noise_cipher.h"
#include "gossip/crypto/noise_keys.h"
#include "gossip/crypto/noise_symmetric.h"

namespace gossip {

inline constexpr std::size_t kNoiseMessageBytesMax = 65'535;  // Noise, section 3.

enum class Role { kInitiator, kResponder };

struct HandshakeConfig {
  crdt::Bytes prologue;   // Must be equal on both sides, or the second message fails.
  PrivateKey static_key;  // This side's identity.
  std::optional<PreSharedKey> pre_shared_key;  // Selects XXpsk3 if present.
  // The public half of `static_key`, if known. Computing it costs as much as a key agreement.
  std::optional<PublicKey> static_public;
};

struct TransportCiphers {
  CipherState send;
  CipherState receive;
};

class Handshake {
 public:
  // REQUIRES that `ephemeral` is used for this handshake and no other.
  Handshake(Role role, const HandshakeConfig& config, const PrivateKey& ephemeral);

  // Draws the ephemeral key here, so that `rng` need not outlive the call.
  Handshake(Role role, const HandshakeConfig& config, crdt::Rng& rng);

  [[nodiscard]] bool my_turn() const;  // Whether write() comes next.
  [[nodiscard]] bool done() const;

  // Returns the next message, which carries `payload`. REQUIRES my_turn(), and that the message
  // fits in kNoiseMessageBytesMax.
  [[nodiscard]] crdt::Result<crdt::Bytes> write(crdt::BytesView payload);

  // Returns the payload of the peer's next message. REQUIRES !my_turn() && !done().
  [[nodiscard]] crdt::Result<crdt::Bytes> read(crdt::BytesView message);

  // The peer's identity, once it is proven: after the second message for the initiator, and after
  // the third for the responder. Empty after an error.
  [[nodiscard]] const std::optional<PublicKey>& remote_static() const { return remote_static_; }

  // Identifies the channel. It is unique to this handshake and equal on both sides. REQUIRES
  // done().
  [[nodiscard]] const Hash& handshake_hash() const;

  // Returns the transport ciphers. REQUIRES done(), and may be called only once.
  [[nodiscard]] TransportCiphers split();

 private:
  enum class Token { kE, kS, kEe, kEs, kSe, kPsk };

  [[nodiscard]] std::span<const Token> tokens() const;
  [[nodiscard]] crdt::Result<crdt::Bytes> write_message(crdt::BytesView payload);
  [[nodiscard]] crdt::Result<crdt::Bytes> read_message(crdt::BytesView message);
  [[nodiscard]] crdt::Result<void> read_key(Token token, crdt::BytesView& rest);
  [[nodiscard]] crdt::Result<void> mix(Token token);
  [[nodiscard]] crdt::Result<void> mix_shared(const PrivateKey& mine,
                                              const std::optional<PublicKey>& theirs);
  void mix_ephemeral(const PublicKey& ephemeral);
  [[nodiscard]] crdt::Result<crdt::Bytes> record_outcome(crdt::Result<crdt::Bytes> outcome);

  Role role_;
  PrivateKey static_key_;
  PrivateKey ephemeral_;
  std::optional<PublicKey> static_public_;
  std::optional<PreSharedKey> pre_shared_key_;
  SymmetricState symmetric_;
  std::optional<PublicKey> remote_ephemeral_;
  std::optional<PublicKey> remote_static_;
  std::optional<crdt::Error> failure_;
  std::size_t messages_ = 0;  // Messages written and read so far.
  bool split_ = false;
};

}  // namespace gossip
