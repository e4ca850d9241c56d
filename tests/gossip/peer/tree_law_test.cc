// The same with a hundred peers, and with whatever may happen to some.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "tests/gossip/peer/forest.h"
#include "tests/support/case_count.h"

namespace {

using test::Forest;
using testing::Contains;
using testing::HasSubstr;
using testing::Not;
using namespace std::chrono_literals;

TEST(PeerTreeLaw, AHundredPeersHoldAFewLinksEachAndAChangeCrossesEachPeerOnce) {
  Forest forest(100, 1);
  forest.pass(15s);
  for (std::size_t node = 0; node < forest.size(); ++node) {
    EXPECT_LE(forest.links_of(node), 8u);
    EXPECT_GE(forest.links_of(node), 4u);
  }
  for (const std::size_t node : {0, 17, 99}) {
    EXPECT_LE(forest.copies(node), 1.1);
    EXPECT_EQ(forest.lacking(forest.read(node, "k", "p")), 0u);
  }
  const std::uint64_t before = forest.bytes_sent();
  forest.pass(5s);  // What is offered late is known, and costs its names alone.
  EXPECT_LE((forest.bytes_sent() - before) / 100, 2'000u);
  EXPECT_TRUE(forest.equal());
}

TEST(PeerTreeLaw, ChangesOfAllAtOnceCrossEachPeerOnce) {
  Forest forest(100, 2);
  forest.pass(15s);
  const std::uint64_t before = forest.bytes_sent();
  for (std::size_t node = 0; node < forest.size(); ++node) {
    forest.write(node, "k" + std::to_string(node), "p", std::string(Forest::kPayload, 'x'));
  }
  forest.deliver();
  EXPECT_TRUE(forest.equal());
  EXPECT_LE(forest.copies_in(forest.bytes_sent() - before), 100 * 1.1);
}

TEST(PeerTreeLaw, WhenThirtyOfAHundredDieAtOnceAllOthersStillGetEverything) {
  Forest forest(100, 3);
  forest.pass(15s);
  forest.write(0, "k", "p", "on its way");
  for (int i = 0; i < 60; ++i) forest.deliver_one();
  std::set<std::size_t> dead;
  while (dead.size() < 30) dead.insert(1 + forest.rng().below(99));
  for (const std::size_t node : dead) forest.isolate(node);
  forest.pass(1s);  // Links broke, and nobody is known to be dead yet.
  EXPECT_EQ(forest.lacking("on its way", dead), 0u);
  forest.write(40 - (dead.contains(40) ? 40 : 0), "k", "p", "after");
  forest.pass(1s);
  EXPECT_EQ(forest.lacking("after", dead), 0u);
  forest.pass(20s);
  EXPECT_LE(forest.copies(0, 70), 1.1);  // There is a tree again.
  EXPECT_EQ(forest.lacking(forest.read(0, "k", "p"), dead), 0u);
}

TEST(PeerTreeLaw, TwoHalvesOfAHundredAreOneWithinSecondsAfterTheyWereApart) {
  Forest forest(100, 4);
  forest.pass(15s);
  for (std::size_t a = 0; a < 50; ++a) {
    for (std::size_t b = 50; b < 100; ++b) forest.cut(a, b);
  }
  forest.write(0, "k", "left", "l");
  forest.write(99, "k", "right", "r");
  forest.pass(60s);
  EXPECT_EQ(forest.read(49, "k", "left"), "l");
  EXPECT_EQ(forest.read(49, "k", "right"), "");
  forest.heal();
  forest.pass(3s);
  EXPECT_TRUE(forest.equal());
  forest.pass(45s);  // Links that were for the time apart are closed.
  for (std::size_t node = 0; node < forest.size(); ++node) EXPECT_LE(forest.links_of(node), 8u);
  EXPECT_LE(forest.copies(7), 1.1);
}

// Writes, cuts, restarts and heals in random schedules; then all are equal.
TEST(PeerTreeLaw, RandomSchedulesEndEqualOnAllPeers) {
  for (std::uint64_t seed = 1'000; seed < 1'000 + tests::case_count(18u, 150u); ++seed) {
    Forest forest(6 + seed % 9, seed, 4);
    for (int step = 0; step < 300; ++step) {
      const std::uint64_t dice = forest.rng().below(100);
      const std::size_t node = forest.rng().below(forest.size());
      const std::size_t other = (node + 1 + forest.rng().below(forest.size() - 1)) % forest.size();
      if (dice < 20) {
        forest.write(node, "k" + std::to_string(forest.rng().below(3)),
                     "p" + std::to_string(forest.rng().below(3)), std::to_string(step));
      } else if (dice < 75) {
        forest.deliver_one();
      } else if (dice < 90) {
        forest.pass_time();
      } else if (dice < 95) {
        forest.cut(node, other);
      } else if (dice < 96) {
        forest.isolate(node);
      } else if (dice < 98) {
        forest.heal();
      } else {
        forest.restart(node);
      }
    }
    forest.heal();
    ASSERT_TRUE(forest.settle(120)) << "seed " << seed;
    ASSERT_TRUE(forest.equal()) << "seed " << seed;
    ASSERT_EQ(forest.violations(), 0U);
    ASSERT_THAT(forest.notices(), Not(Contains(HasSubstr("cannot"))));
  }
}

}  // namespace
