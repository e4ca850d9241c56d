#include "gossip/crypto/node_signature.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "crdt/base/bytes.h"
#include "tests/support/gossip/roster_entries.h"
#include "tests/support/seed.h"

namespace gossip {
namespace {

std::string signed_by(const std::string& name) {
  return crdt::to_hex(view_of(sign(tests::identity(name), "purpose", "bytes").bytes));
}

// A separate implementation of the specification computed the expected values. The two keys have
// opposite sign bits.
TEST(NodeSignature, MatchesDeterministicXEdDsa) {
  EXPECT_EQ(signed_by("a"),
            "2bddfdd1cf8db13808235832c86e5cd54c209584b32c08a608d1dead79255503"
            "79ac27d1eca9cd75c45f0b54f45d9f1ffb8f051622966c8582083838709f7003");
  EXPECT_EQ(signed_by("c"),
            "6f34a666c1fd141b1e162fef259a8a5ecea1800afd446b058f6ca682a804fbad"
            "f746d019377de74ebe69f3d1974ec3ab6ec61f4523ff6bea9df98ae9b1fe8802");
}

RC_GTEST_PROP(NodeSignature, VerifiesOnlyWithItsOwnKeyAndPurpose,
              (std::uint64_t draw, const std::string& text)) {
  crdt::Rng rng(tests::seed_of(draw));
  const PrivateKey mine = draw_private_key(rng);
  const PrivateKey other = draw_private_key(rng);
  const Signature signature = sign(mine, "purpose", text);
  RC_ASSERT(verifies(verify_key_of(mine), "purpose", text, signature));
  RC_ASSERT(!verifies(verify_key_of(mine), "another purpose", text, signature));
  RC_ASSERT(!verifies(verify_key_of(other), "purpose", text, signature));
  RC_ASSERT(keys_match(verify_key_of(mine), public_key_of(mine)));
  RC_ASSERT(!keys_match(verify_key_of(other), public_key_of(mine)));
}

}  // namespace
}  // namespace gossip
