// Noise's CipherState: a ChaCha20-Poly1305 key and a message counter, for one direction.
//
// The nonce is 4 zero bytes followed by the counter in 8 little-endian bytes. It is never sent, so
// authentication fails after a message is lost, repeated or reordered. A ciphertext is kTagBytes
// longer than its plaintext.
//
// The class cannot be copied, because two copies would reuse nonces. A moved-from object may only
// be destroyed. A failed call changes nothing. The last counter value is reserved for rekey(), and
// every call fails once the counter reaches it, even after a rekey.
//
// See the Noise Protocol Framework, revision 34, sections 5.1, 11.3 and 12.3.
#pragma once

#include <cstdint>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "gossip/crypto/noise_keys.h"

namespace gossip {

inline constexpr std::size_t kTagBytes = 16;  // Poly1305.

using CipherKey = Secret<struct CipherKeyTag, kKeyBytes>;

class CipherState {
 public:
  explicit CipherState(const CipherKey& key, std::uint64_t nonce = 0) : key_(key), nonce_(nonce) {}

  CipherState(CipherState&&) = default;
  CipherState& operator=(CipherState&&) = default;
  CipherState(const CipherState&) = delete;
  CipherState& operator=(const CipherState&) = delete;

  // `associated` is authenticated with the message and not sent.
  [[nodiscard]] crdt::Result<crdt::Bytes> encrypt(crdt::BytesView associated,
                                                  crdt::BytesView plaintext);
  [[nodiscard]] crdt::Result<crdt::Bytes> decrypt(crdt::BytesView associated,
                                                  crdt::BytesView ciphertext);

  // Replaces the key with a one-way function of itself. The counter is not reset.
  void rekey();

  [[nodiscard]] std::uint64_t nonce() const { return nonce_; }

 private:
  CipherKey key_;
  std::uint64_t nonce_;
};

}  // namespace gossip
