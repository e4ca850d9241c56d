// What a comparison asks of the walk that serves it, and of the peer.
#include "gossip/sync/comparer.h"

#include <gtest/gtest.h>

#include "node/engine/memory_store.h"

namespace {

using gossip::Compare;
using gossip::Comparer;

// Over a store that was read once.
struct ComparerTest : testing::Test {
  ComparerTest() {
    repository.use(store.begin());
    EXPECT_TRUE(repository.open());
    repository.begin_run({1});
    EXPECT_TRUE(repository.apply({{}, {{"record", "value"}}}));
    EXPECT_TRUE(repository.walk(100));
    EXPECT_TRUE(repository.counted());
  }
  ~ComparerTest() override { store.abort(); }

  // Says sums that differ from those of this store.
  void differ(gossip::LinkId link) {
    Compare sums;
    sums.step = Compare::Step::kSums;
    sums.numbers.assign(crdt::Repository::kParts, 0);
    bool accepted = false;
    EXPECT_FALSE(comparer.take(now, link, sums, accepted));
  }

  node::MemoryStore store;
  crdt::Repository repository;
  Comparer comparer{repository};
  crdt::Instant now{};
};

TEST_F(ComparerTest, AWalkThatBeganEarlierIsNotItsOwn) {
  differ({1});
  EXPECT_FALSE(comparer.walks());
  EXPECT_TRUE(comparer.take_walk());
  EXPECT_TRUE(comparer.walks());
}

// One silent peer kept a store from being compared with any other for half a day.
TEST_F(ComparerTest, WhoeverDoesNotAnswerIsLetGoForTheNext) {
  comparer.begin(now, {{1}, {2}});
  ASSERT_EQ(comparer.take_said().front().first, gossip::LinkId{2});
  now += Comparer::kAnswersWithin;
  comparer.tick(now);
  const auto said = comparer.take_said();
  ASSERT_EQ(said.size(), 1U);
  EXPECT_EQ(said.front().first, gossip::LinkId{1});
}

TEST_F(ComparerTest, SoIsWhoeverSaysNoMoreWhenThisSideHasWalked) {
  differ({1});
  ASSERT_TRUE(comparer.take_walk());
  now += std::chrono::seconds(6);
  comparer.walked(now);
  EXPECT_EQ(comparer.wake_at(), now + Comparer::kAnswersWithin + std::chrono::minutes(1));
}

}  // namespace
