#include "gossip/sync/unshared.h"

#include <gtest/gtest.h>

namespace {

using crdt::Change;
using gossip::Unshared;

constexpr crdt::ReplicaId kSelf{7};

// One event of one dot, behind `before` of them.
Change event(const std::string& key, std::uint64_t before) {
  crdt::DocumentDelta part{key, {}};
  if (before > 0) part.delta.after.advance(kSelf, before);
  part.delta.advance.advance(kSelf, before + 1);
  return {{part}, {}};
}

TEST(Unshared, KeepsADocumentFromItsFirstEventOnThatNobodyHolds) {
  Unshared unshared;
  unshared.wrote(10, event("a", 3), kSelf);
  unshared.wrote(11, event("b", 0), kSelf);
  unshared.wrote(12, event("a", 4), kSelf);
  ASSERT_NE(unshared.find("a"), nullptr);
  EXPECT_EQ(unshared.find("a")->behind, 3u);
  EXPECT_EQ(unshared.find("a")->until, 4u);
  EXPECT_EQ(unshared.since(), 10u);
  EXPECT_EQ(unshared.begun_by(10), "a");
  EXPECT_EQ(unshared.begun_by(12), "b");
  EXPECT_EQ(unshared.begun_by(9), "");
}

TEST(Unshared, LetsGoOfADocumentWhoseNewestEventAPeerHolds) {
  Unshared unshared;
  unshared.wrote(10, event("a", 3), kSelf);
  unshared.wrote(11, event("a", 4), kSelf);
  unshared.wrote(12, event("b", 0), kSelf);
  unshared.shared(10);
  EXPECT_NE(unshared.find("a"), nullptr);
  unshared.shared(11);
  EXPECT_EQ(unshared.find("a"), nullptr);
  unshared.shared_up_to(12);
  EXPECT_TRUE(unshared.parts().empty());
}

TEST(Unshared, ForgetsWhatWasLeftAloneForTheLongestTimeWhenItIsFull) {
  Unshared unshared;
  for (std::uint64_t i = 0; i <= Unshared::kDocumentsMax; ++i) {
    unshared.wrote(i + 1, event("k" + std::to_string(i), 0), kSelf);
  }
  EXPECT_EQ(unshared.parts().size(), Unshared::kDocumentsMax);
  EXPECT_EQ(unshared.find("k0"), nullptr);
}

}  // namespace
