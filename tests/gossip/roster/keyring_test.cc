#include "gossip/roster/keyring.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace gossip {
namespace {

using namespace std::chrono_literals;

struct SecretHolder {
  explicit SecretHolder(std::uint8_t number)
      : rng({number}), config{.identity = draw_private_key(rng)} {}

  RotatedSecret rotate(std::chrono::seconds at, const std::vector<PublicKey>& removed = {}) {
    keyring.rotate({draw_private_key(rng).bytes}, crdt::WallTime(at), removed);
    return keyring.secrets().front();
  }

  crdt::Rng rng;
  Config config;
  PublicKey key = public_key_of(config.identity);
  Keyring keyring{config};
};

TEST(Keyring, EveryHolderMakesTheSameShareAndNoneForARemovedNode) {
  SecretHolder first(1), second(2), joiner(3), removed(4);
  first.rotate(1s, {removed.key});
  const crdt::Record share = first.keyring.shares_for({second.key}).at(0);
  EXPECT_FALSE(open_share(share, removed.config.identity));
  EXPECT_TRUE(second.keyring.add(share));
  EXPECT_FALSE(second.keyring.add(share));
  // The second node has not heard of the removal.
  joiner.config.roster = second.keyring.shares_for({removed.key, PublicKey{}, joiner.key});
  EXPECT_EQ(joiner.config.roster, first.keyring.shares_for({joiner.key}));
  EXPECT_EQ(Keyring(joiner.config).secrets(), first.keyring.secrets());
}

TEST(Keyring, PrefersTheConcurrentSecretThatARemovedNodeLacksInAnyOrder) {
  SecretHolder left(1), right(2), reader(3), removed(4);
  const std::vector secrets{left.rotate(9s, {removed.key}), left.rotate(1s, {removed.key}),
                            right.rotate(20s), right.rotate(30s)};
  ASSERT_EQ(secrets[1].made, crdt::WallTime(1s));  // Although the clock was set back.
  std::array order{0, 1, 2, 3};
  do {
    Keyring keyring(reader.config);
    for (const int next : order) keyring.add(make_share(secrets[next], reader.key).value());
    EXPECT_EQ(keyring.secrets(), (std::vector{secrets[1], secrets[3], secrets[2], secrets[0]}));
  } while (std::ranges::next_permutation(order).found);
}

TEST(Keyring, IgnoresEveryAlteredOrShortenedShare) {
  SecretHolder writer(1), reader(2);
  writer.rotate(1s);
  const RotatedSecret secret = writer.rotate(2s, {PublicKey{}});
  const crdt::Bytes value = make_share(secret, reader.key).value().value;
  for (std::size_t at = 0; at < value.size(); ++at) {
    crdt::Bytes altered = value;
    altered[at] = static_cast<char>(altered[at] ^ (1 + writer.rng.below(255)));
    for (const crdt::Bytes& bytes : {altered, value.substr(0, at)})
      EXPECT_FALSE(reader.keyring.add(share_from_value(bytes).value_or(crdt::Record{}))) << at;
    EXPECT_EQ(decode_rotated_secret(encode(secret).substr(0, at)).has_value(),
              at >= encode(secret).size());
  }
}

TEST(Keyring, LimitsTheSharesOfOneChangeAndPutsTheCurrentOneFirst) {
  SecretHolder holder(1);
  std::vector<PublicKey> removed(Keyring::kSharesBytesMax / sizeof(KeyPrefix) / 2);
  for (PublicKey& key : removed) holder.rng.fill(key.bytes);
  holder.rotate(1s);
  const RotatedSecret current = holder.rotate(2s, removed);
  const auto shares = holder.keyring.shares_for({holder.key, SecretHolder(2).key});
  ASSERT_EQ(shares.size(), 2U);
  EXPECT_EQ(secret_id_of(shares[1]), current.id());
}

}  // namespace
}  // namespace gossip
