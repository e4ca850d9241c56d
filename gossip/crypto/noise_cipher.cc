#include "gossip/crypto/noise_cipher.h"

#include <sodium.h>

#include <algorithm>
#include <limits>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"

namespace gossip {

using crdt::Bytes;
using crdt::BytesView;
using crdt::Error;
using crdt::Result;

static_assert(crypto_aead_chacha20poly1305_ietf_KEYBYTES == kKeyBytes);
static_assert(crypto_aead_chacha20poly1305_ietf_ABYTES == kTagBytes);

namespace {

constexpr std::uint64_t kRekeyNonce = std::numeric_limits<std::uint64_t>::max();  // Noise, 4.2.

using Nonce = std::array<unsigned char, crypto_aead_chacha20poly1305_ietf_NPUBBYTES>;

Nonce nonce_bytes(std::uint64_t counter) {
  Nonce nonce{};
  for (std::size_t i = 0; i < 8; ++i) {
    nonce[4 + i] = static_cast<unsigned char>(counter >> (8 * i));
  }
  return nonce;
}

Bytes encrypt_with(const CipherKey& key, std::uint64_t counter, BytesView associated,
                   BytesView plaintext) {
  const Nonce nonce = nonce_bytes(counter);
  Bytes result(plaintext.size() + kTagBytes, '\0');
  auto* out = reinterpret_cast<unsigned char*>(result.data());
  CHECK(crypto_aead_chacha20poly1305_ietf_encrypt(out, nullptr, crdt::unsigned_data(plaintext),
                                                  plaintext.size(), crdt::unsigned_data(associated),
                                                  associated.size(), nullptr, nonce.data(),
                                                  key.bytes.data()) == 0);
  return result;
}

}  // namespace

Result<Bytes> CipherState::encrypt(BytesView associated, BytesView plaintext) {
  if (nonce_ == kRekeyNonce) return Error{"the cipher has used all its nonces"};
  return encrypt_with(key_, nonce_++, associated, plaintext);
}

Result<Bytes> CipherState::decrypt(BytesView associated, BytesView ciphertext) {
  if (nonce_ == kRekeyNonce) return Error{"the cipher has used all its nonces"};
  if (ciphertext.size() < kTagBytes) return Error{"a message is too short to authenticate"};
  const Nonce nonce = nonce_bytes(nonce_);
  Bytes result(ciphertext.size() - kTagBytes, '\0');
  auto* out = reinterpret_cast<unsigned char*>(result.data());
  if (crypto_aead_chacha20poly1305_ietf_decrypt(out, nullptr, nullptr,
                                                crdt::unsigned_data(ciphertext), ciphertext.size(),
                                                crdt::unsigned_data(associated), associated.size(),
                                                nonce.data(), key_.bytes.data()) != 0) {
    return Error{"a message does not authenticate"};
  }
  ++nonce_;
  return result;
}

void CipherState::rekey() {
  const Bytes zeros(kKeyBytes, '\0');
  Bytes next = encrypt_with(key_, kRekeyNonce, {}, zeros);
  std::copy_n(next.begin(), kKeyBytes, key_.bytes.begin());
  sodium_memzero(next.data(), next.size());
}

}  // namespace gossip
