// Encrypts or decrypts one direction of a link. Both ends rekey after the same message.
//
// Each end counts the messages and ciphertext bytes since the last rekey, and rekeys after the
// message that reaches either limit, so this needs no signalling. To rekey by time, the sender
// announces it in a message, and both ends call rekey() after that message.
//
// Errors are those of CipherState. After an error, the two ends are permanently out of step.
//
// See the Noise Protocol Framework, revision 34, section 11.3.
#pragma once

#include <cstdint>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "gossip/crypto/noise_cipher.h"

namespace gossip {

// Limits what one stolen transport key can decrypt. Any value is safe for ChaCha20. 64 MiB is about
// fifty of the largest frames, and a rekey costs as much as one small message.
inline constexpr std::uint64_t kRekeyBytes = 64 << 20;

// The same limit for a link that carries only small messages.
inline constexpr std::uint64_t kRekeyMessages = 1 << 16;

class LinkCipher {
 public:
  explicit LinkCipher(CipherState cipher) : cipher_(std::move(cipher)) {}

  [[nodiscard]] crdt::Result<crdt::Bytes> encrypt(crdt::BytesView plaintext);
  [[nodiscard]] crdt::Result<crdt::Bytes> decrypt(crdt::BytesView ciphertext);

  void rekey();

  // The number of rekeys, for any reason. Both ends agree on it while no message is in flight.
  [[nodiscard]] std::uint64_t rekeys() const { return rekeys_; }

 private:
  void count(std::size_t ciphertext_bytes);

  CipherState cipher_;
  std::uint64_t bytes_ = 0;
  std::uint64_t messages_ = 0;
  std::uint64_t rekeys_ = 0;
};

}  // namespace gossip
