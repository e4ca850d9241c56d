// Noise's SymmetricState: a handshake's transcript hash and chaining key, and the derived cipher.
//
// The hash covers all messages so far, and is authenticated with each later one. The chaining key
// covers every Diffie-Hellman result and the pre-shared key. A failed decrypt_and_hash() changes
// nothing, but the handshake cannot continue.
//
// See the Noise Protocol Framework, revision 34, section 5.2.
#pragma once

#include <optional>
#include <string_view>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "gossip/crypto/noise_cipher.h"
#include "gossip/crypto/noise_hash.h"

namespace gossip {

class SymmetricState {
 public:
  // REQUIRES protocol_name.size() <= kHashBytes.
  explicit SymmetricState(std::string_view protocol_name);

  void mix_hash(crdt::BytesView data);
  void mix_key(crdt::BytesView input);
  void mix_key_and_hash(crdt::BytesView input);

  // Before the first mix_key(), both functions return their input unchanged.
  [[nodiscard]] crdt::Bytes encrypt_and_hash(crdt::BytesView plaintext);
  [[nodiscard]] crdt::Result<crdt::Bytes> decrypt_and_hash(crdt::BytesView ciphertext);

  [[nodiscard]] bool has_key() const { return cipher_.has_value(); }
  [[nodiscard]] const Hash& hash() const { return hash_; }

  // Returns the transport ciphers: initiator to responder first, then responder to initiator.
  [[nodiscard]] std::pair<CipherState, CipherState> split() const;

 private:
  HashSecret chaining_key_;
  Hash hash_{};
  std::optional<CipherState> cipher_;
};

}  // namespace gossip
