#include "slack/workspace/feature/sealed_values.h"

#include <gtest/gtest.h>

#include "crdt/base/rng.h"

namespace slack {
namespace {

// Each letter stands for one secret.
Vault vault_with(std::string_view letters) {
  crdt::Bytes secrets;
  for (const char letter : letters) secrets.append(Vault::kSecretBytes, letter);
  return Vault(secrets);
}

struct SealingReplica {
  void write(const std::string& plain, std::uint64_t time) {
    crdt::Edit edit(document, {id}, {{}, "ann"}, {static_cast<std::int64_t>(time)});
    edit.write("p", plain.empty() ? "" : vault_with("a").encrypt("use", plain));
    document.apply(edit.finish());
  }

  // A reader must see the same after each step.
  void reseal(const Vault& vault) {
    const std::vector<std::string> before = read(vault);
    for (const crdt::Leaf& copy : resealed_copies(document, "p", "use", vault)) {
      crdt::Edit edit(document, {id}, {}, {});
      write_resealed(edit, copy);
      document.apply(edit.finish());
      EXPECT_EQ(read(vault), before);
    }
    EXPECT_TRUE(resealed_copies(document, "p", "use", vault).empty());
  }

  [[nodiscard]] std::vector<std::string> read(const Vault& vault) const {
    std::vector<std::string> plain;
    for (const crdt::Leaf* leaf : sealed_values(document, "p"))
      plain.push_back(leaf->value.empty() ? "" : vault.decrypt("use", leaf->value).value_or("?"));
    return plain;
  }

  void merge(const SealingReplica& other) { document.merge(other.document.fragment({})); }

  std::uint64_t id;
  crdt::Document document{};
};

TEST(SealedValues, ReadAsIfNobodyHadSealedThemAgain) {
  crdt::Rng rng({});
  for (int round = 0; round < 300; ++round) {
    SCOPED_TRACE(round);
    const auto write = [&](SealingReplica& replica) {
      const std::string plain = rng.below(3) == 0 ? "" : std::to_string(rng.next());
      replica.write(plain, rng.below(3));
    };
    SealingReplica user{1};
    for (std::uint64_t siblings = 1 + rng.below(4); siblings > 0; --siblings) {
      SealingReplica writer{10 + siblings};
      write(writer);
      user.merge(writer);
    }
    SealingReplica left{2, user.document}, right{3, user.document};
    left.reseal(vault_with("ba"));
    right.reseal(vault_with("ca"));
    for (std::uint64_t changes = rng.below(3); changes > 0; --changes) write(user);
    left.merge(right);
    left.merge(user);
    ASSERT_EQ(left.read(vault_with("cba")), user.read(vault_with("a")));
    left.reseal(vault_with("dcba"));
    ASSERT_EQ(left.read(vault_with("d")), user.read(vault_with("a")));
    ASSERT_EQ(left.document.leaf_count(), user.document.leaf_count());
  }
}

TEST(SealedValues, StayAsTheyAreWithoutTheirSecret) {
  SealingReplica replica{1};
  replica.write("token", 1);
  replica.reseal(vault_with("cb"));
  EXPECT_EQ(replica.read(vault_with("a")), std::vector<std::string>{"token"});
}

TEST(Vault, RedeemsNoTicketOfAReplacedSecret) {
  const std::string ticket = vault_with("a").ticket("use", "U1", crdt::WallTime::max());
  EXPECT_TRUE(vault_with("ab").redeem("use", ticket, {}));
  EXPECT_FALSE(vault_with("ba").redeem("use", ticket, {}));
}

}  // namespace
}  // namespace slack
