#include "gossip/crypto/noise_cipher.h"

#include <gtest/gtest.h>
#include <sodium.h>

#include <algorithm>
#include <limits>

namespace gossip {
namespace {

constexpr std::uint64_t kLastNonce = std::numeric_limits<std::uint64_t>::max();

CipherKey cipher_key_of(std::uint8_t byte) {
  CipherKey key;
  key.bytes.fill(byte);
  return key;
}

// Calls libsodium directly, to be independent of CipherState.
crdt::Bytes zeros_under_the_reserved_nonce(const CipherKey& key) {
  const std::array<unsigned char, 12> nonce{0, 0, 0, 0, 255, 255, 255, 255, 255, 255, 255, 255};
  const std::array<unsigned char, kKeyBytes> zeros{};
  std::array<std::uint8_t, kKeyBytes + kTagBytes> encrypted;
  crypto_aead_chacha20poly1305_ietf_encrypt(encrypted.data(), nullptr, zeros.data(), zeros.size(),
                                            nullptr, 0, nullptr, nonce.data(), key.bytes.data());
  return crdt::Bytes(view_of(encrypted));
}

TEST(CipherState, DecryptsMessagesInTheOrderOfEncryption) {
  CipherState sender(cipher_key_of(1));
  CipherState receiver(cipher_key_of(1));
  for (const std::string_view text : {"", "one", "two"}) {
    const auto encrypted = sender.encrypt("header", text);
    ASSERT_TRUE(encrypted);
    EXPECT_EQ(encrypted->size(), text.size() + kTagBytes);
    EXPECT_EQ(receiver.decrypt("header", *encrypted).value(), text);
  }
}

TEST(CipherState, KeepsItsNonceAfterAFailedAuthentication) {
  CipherState sender(cipher_key_of(1));
  CipherState receiver(cipher_key_of(1));
  const crdt::Bytes encrypted = sender.encrypt("header", "one").value();
  crdt::Bytes altered = encrypted;
  altered.back() ^= 1;
  EXPECT_FALSE(receiver.decrypt("header", altered));
  EXPECT_FALSE(receiver.decrypt("another", encrypted));
  EXPECT_FALSE(receiver.decrypt("header", encrypted.substr(0, kTagBytes - 1)));
  EXPECT_EQ(receiver.nonce(), 0u);
  EXPECT_EQ(receiver.decrypt("header", encrypted).value(), "one");
}

TEST(CipherState, RefusesTheReservedNonceEvenAfterARekey) {
  CipherState sender(cipher_key_of(1), kLastNonce - 1);
  CipherState receiver(cipher_key_of(1), kLastNonce - 1);
  const crdt::Bytes last = sender.encrypt({}, "last").value();
  EXPECT_EQ(receiver.decrypt({}, last).value(), "last");
  EXPECT_FALSE(sender.encrypt({}, "one too many"));
  EXPECT_FALSE(receiver.decrypt({}, zeros_under_the_reserved_nonce(cipher_key_of(1))));
  sender.rekey();
  EXPECT_FALSE(sender.encrypt({}, "one too many"));
}

// Section 4.2 of the specification.
TEST(CipherState, RekeyFollowsTheSpecificationAndKeepsTheNonce) {
  const CipherKey old_key = cipher_key_of(7);
  const crdt::Bytes encrypted = zeros_under_the_reserved_nonce(old_key);
  CipherKey new_key;
  std::copy_n(encrypted.begin(), kKeyBytes, new_key.bytes.begin());

  CipherState cipher(old_key, 41);
  cipher.rekey();
  EXPECT_EQ(cipher.nonce(), 41u);
  EXPECT_EQ(cipher.encrypt({}, "text").value(),
            CipherState(new_key, 41).encrypt({}, "text").value());
}

}  // namespace
}  // namespace gossip
