// How the anti-entropy check interacts with the scrub and with silent peers.
#include "gossip/sync/anti_entropy_checker.h"

#include <gtest/gtest.h>

#include "node/engine/memory_store.h"

namespace {

using gossip::AntiEntropyChecker;
using gossip::Compare;

// The store has been scrubbed once.
struct AntiEntropyCheckerTest : testing::Test {
  AntiEntropyCheckerTest() {
    repository.use(store.begin());
    EXPECT_TRUE(repository.open());
    repository.begin_epoch({1});
    EXPECT_TRUE(repository.apply({{}, {{"record", "value"}}}));
    EXPECT_TRUE(repository.scrub().step(100));
    EXPECT_TRUE(repository.scrub().counted());
  }
  ~AntiEntropyCheckerTest() override { store.abort(); }

  // Receives digests that differ from this store's.
  void differ(gossip::LinkId link) {
    Compare sums;
    sums.step = Compare::Step::kSums;
    sums.numbers.assign(crdt::kDigestParts, 0);
    bool accepted = false;
    EXPECT_FALSE(checker.on_message(now, link, sums, accepted));
  }

  node::MemoryStore store;
  crdt::Repository repository;
  AntiEntropyChecker checker{repository, repository.scrub()};
  crdt::Instant now{};
};

TEST_F(AntiEntropyCheckerTest, DoesNotAdoptAScrubThatBeganEarlier) {
  differ({1});
  EXPECT_FALSE(checker.scrubbing());
  EXPECT_TRUE(checker.take_scrub_request());
  EXPECT_TRUE(checker.scrubbing());
}

// One silent peer must not block the checks with all other peers.
TEST_F(AntiEntropyCheckerTest, MovesOnToTheNextPeerAfterATimeout) {
  checker.begin(now, {{1}, {2}});
  ASSERT_EQ(checker.take_messages().front().first, gossip::LinkId{2});
  now += AntiEntropyChecker::kReplyTimeout;
  checker.tick(now);
  const auto sent = checker.take_messages();
  ASSERT_EQ(sent.size(), 1U);
  EXPECT_EQ(sent.front().first, gossip::LinkId{1});
}

TEST_F(AntiEntropyCheckerTest, TimesOutAPeerThatIsSilentAfterTheLocalScrub) {
  differ({1});
  ASSERT_TRUE(checker.take_scrub_request());
  now += std::chrono::seconds(6);
  checker.on_scrub_finished(now);
  EXPECT_EQ(checker.wake_at(), now + AntiEntropyChecker::kReplyTimeout + std::chrono::minutes(1));
}

}  // namespace
