#include "simulation/core/shared_secret_cache.h"

#include <gtest/gtest.h>
#include <sodium.h>

#include <array>

namespace {

using Key = std::array<unsigned char, crypto_scalarmult_BYTES>;

Key key_of(unsigned char seed) {
  Key key;
  for (std::size_t i = 0; i < key.size(); ++i) key[i] = static_cast<unsigned char>(seed + 7 * i);
  return key;
}

Key public_of(const Key& mine) {
  Key result;
  EXPECT_EQ(crypto_scalarmult_base(result.data(), mine.data()), 0);
  return result;
}

Key shared(const Key& mine, const Key& theirs) {
  Key result;
  EXPECT_EQ(crypto_scalarmult(result.data(), mine.data(), theirs.data()), 0);
  return result;
}

Key by_libsodium(const Key& mine, const Key& theirs) {
  Key result;
  EXPECT_EQ(crypto_scalarmult_curve25519(result.data(), mine.data(), theirs.data()), 0);
  return result;
}

class SharedSecretCache : public testing::Test {
 protected:
  SharedSecretCache() { simulation::clear_shared_secret_cache(); }

  Key ann = key_of(1);
  Key bob = key_of(2);
};

TEST_F(SharedSecretCache, GivesBothEndsTheSameSecretAsLibsodium) {
  const Key of_ann = public_of(ann);
  const Key of_bob = public_of(bob);
  for (int round = 0; round < 2; ++round) {
    EXPECT_EQ(shared(ann, of_bob), by_libsodium(ann, of_bob));
    EXPECT_EQ(shared(bob, of_ann), by_libsodium(bob, of_ann));
  }
}

TEST_F(SharedSecretCache, AnAlteredKeyGivesAnotherSecret) {
  const Key of_ann = public_of(ann);
  const Key of_bob = public_of(bob);
  const Key right = shared(ann, of_bob);
  Key altered = of_ann;
  altered[3] ^= 4;
  EXPECT_NE(shared(bob, altered), right);
  EXPECT_EQ(shared(bob, altered), by_libsodium(bob, altered));
}

TEST_F(SharedSecretCache, APointOfLowOrderIsRefusedAsByLibsodium) {
  public_of(ann);
  Key result;
  const Key nothing{};
  EXPECT_NE(crypto_scalarmult(result.data(), ann.data(), nothing.data()), 0);
}

}  // namespace
