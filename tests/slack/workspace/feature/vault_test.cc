#include "slack/workspace/feature/vault.h"

#include <gtest/gtest.h>

#include "tests/support/property.h"

namespace slack {
namespace {

TEST(Vault, DecryptsOnlyUnalteredDataOfTheSameSecretAndPurpose) {
  const auto property = [](const std::string& plain) {
    const Vault vault(std::string(32, 'a'));
    std::string cipher = vault.encrypt("one", plain);
    RC_ASSERT(vault.decrypt("one", cipher).value() == plain);
    RC_ASSERT(!vault.decrypt("two", cipher).has_value());
    RC_ASSERT(!Vault(std::string(32, 'b')).decrypt("one", cipher).has_value());
    cipher[*rc::gen::inRange<std::size_t>(0, cipher.size())] ^= 1;
    RC_ASSERT(!vault.decrypt("one", cipher).has_value());
  };
  EXPECT_EQ(tests::counterexample(100, property), "");
}

TEST(Vault, AcceptsNoTicketWithoutASecret) {
  const Vault vault("");
  EXPECT_FALSE(vault.redeem("one", vault.ticket("one", "U1", crdt::WallTime::max()), {}));
}

}  // namespace
}  // namespace slack
