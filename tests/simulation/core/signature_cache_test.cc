#include "simulation/core/signature_cache.h"

#include <gtest/gtest.h>
#include <sodium.h>

#include <array>
#include <string>

namespace {

class SignatureCache : public testing::Test {
 protected:
  SignatureCache() {
    simulation::clear_signature_cache();
    const std::array<unsigned char, crypto_sign_SEEDBYTES> seed{7};
    std::array<unsigned char, crypto_sign_SECRETKEYBYTES> secret;
    EXPECT_EQ(crypto_sign_seed_keypair(key.data(), secret.data(), seed.data()), 0);
    EXPECT_EQ(crypto_sign_detached(signature.data(), nullptr, crdt::unsigned_data(text),
                                   text.size(), secret.data()),
              0);
  }

  [[nodiscard]] bool holds() const {
    return crypto_sign_verify_detached(signature.data(), crdt::unsigned_data(text), text.size(),
                                       key.data()) == 0;
  }

  std::string text = "node b belongs to it";
  std::array<unsigned char, crypto_sign_PUBLICKEYBYTES> key;
  std::array<unsigned char, crypto_sign_BYTES> signature;
};

TEST_F(SignatureCache, AcceptsAValidSignatureRepeatedly) {
  EXPECT_TRUE(holds());
  EXPECT_TRUE(holds());
}

TEST_F(SignatureCache, RejectsAnInputThatDiffersInOneBit) {
  EXPECT_TRUE(holds());
  for (unsigned char* byte : {&signature[9], &key[9], reinterpret_cast<unsigned char*>(&text[9])}) {
    *byte ^= 4;
    EXPECT_FALSE(holds());
    EXPECT_FALSE(holds());
    *byte ^= 4;
  }
  EXPECT_TRUE(holds());
}

}  // namespace
