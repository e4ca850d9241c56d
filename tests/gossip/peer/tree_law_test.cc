// The broadcast tree with a hundred peers, and under random faults.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "tests/gossip/peer/sparse_mesh.h"
#include "tests/support/case_count.h"

namespace {

using test::SparseMesh;
using testing::Contains;
using testing::HasSubstr;
using testing::Not;
using namespace std::chrono_literals;

TEST(PeerTreeLaw, AHundredPeersHaveFewLinksAndEachReceivesAChangeOnce) {
  SparseMesh mesh(100, 1);
  mesh.pass(15s);
  for (std::size_t node = 0; node < mesh.size(); ++node) {
    EXPECT_LE(mesh.links_of(node), 8u);
    EXPECT_GE(mesh.links_of(node), 4u);
  }
  for (const std::size_t node : {0, 17, 99}) {
    EXPECT_LE(mesh.copies(node), 1.1);
    EXPECT_EQ(mesh.lacking(mesh.read(node, "k", "p")), 0u);
  }
  const std::uint64_t before = mesh.bytes_sent();
  mesh.pass(5s);  // Delayed offers list only data that the peers have, so they are small.
  EXPECT_LE((mesh.bytes_sent() - before) / 100, 2'000u);
  EXPECT_TRUE(mesh.equal());
}

TEST(PeerTreeLaw, ConcurrentChangesReachEachPeerOnce) {
  SparseMesh mesh(100, 2);
  mesh.pass(15s);
  const std::uint64_t before = mesh.bytes_sent();
  for (std::size_t node = 0; node < mesh.size(); ++node) {
    mesh.write(node, "k" + std::to_string(node), "p", std::string(SparseMesh::kPayload, 'x'));
  }
  mesh.deliver();
  EXPECT_TRUE(mesh.equal());
  EXPECT_LE(mesh.copies_in(mesh.bytes_sent() - before), 100 * 1.1);
}

TEST(PeerTreeLaw, SurvivorsReceiveEverythingWhenThirtyOfAHundredDie) {
  SparseMesh mesh(100, 3);
  mesh.pass(15s);
  mesh.write(0, "k", "p", "on its way");
  for (int i = 0; i < 60; ++i) mesh.deliver_one();
  std::set<std::size_t> dead;
  while (dead.size() < 30) dead.insert(1 + mesh.rng().below(99));
  for (const std::size_t node : dead) mesh.isolate(node);
  mesh.pass(1s);  // Links have broken, but no peer is declared dead yet.
  EXPECT_EQ(mesh.lacking("on its way", dead), 0u);
  mesh.write(40 - (dead.contains(40) ? 40 : 0), "k", "p", "after");
  mesh.pass(1s);
  EXPECT_EQ(mesh.lacking("after", dead), 0u);
  mesh.pass(20s);
  EXPECT_LE(mesh.copies(0, 70), 1.1);  // The tree has been rebuilt.
  EXPECT_EQ(mesh.lacking(mesh.read(0, "k", "p"), dead), 0u);
}

TEST(PeerTreeLaw, TwoHalvesConvergeWithinSecondsAfterAPartition) {
  SparseMesh mesh(100, 4);
  mesh.pass(15s);
  for (std::size_t a = 0; a < 50; ++a) {
    for (std::size_t b = 50; b < 100; ++b) mesh.cut(a, b);
  }
  mesh.write(0, "k", "left", "l");
  mesh.write(99, "k", "right", "r");
  mesh.pass(60s);
  EXPECT_EQ(mesh.read(49, "k", "left"), "l");
  EXPECT_EQ(mesh.read(49, "k", "right"), "");
  mesh.heal();
  mesh.pass(3s);
  EXPECT_TRUE(mesh.equal());
  mesh.pass(45s);  // The extra links that were opened during the partition close.
  for (std::size_t node = 0; node < mesh.size(); ++node) EXPECT_LE(mesh.links_of(node), 8u);
  EXPECT_LE(mesh.copies(7), 1.1);
}

// Random writes, cuts, restarts and heals must end with equal stores.
TEST(PeerTreeLaw, RandomSchedulesConverge) {
  for (std::uint64_t seed = 1'000; seed < 1'000 + tests::case_count(18u, 150u); ++seed) {
    SparseMesh mesh(6 + seed % 9, seed, 4);
    for (int step = 0; step < 300; ++step) {
      const std::uint64_t roll = mesh.rng().below(100);
      const std::size_t node = mesh.rng().below(mesh.size());
      const std::size_t other = (node + 1 + mesh.rng().below(mesh.size() - 1)) % mesh.size();
      if (roll < 20) {
        mesh.write(node, "k" + std::to_string(mesh.rng().below(3)),
                   "p" + std::to_string(mesh.rng().below(3)), std::to_string(step));
      } else if (roll < 75) {
        mesh.deliver_one();
      } else if (roll < 90) {
        mesh.pass_time();
      } else if (roll < 95) {
        mesh.cut(node, other);
      } else if (roll < 96) {
        mesh.isolate(node);
      } else if (roll < 98) {
        mesh.heal();
      } else {
        mesh.restart(node);
      }
    }
    mesh.heal();
    ASSERT_TRUE(mesh.settle(120)) << "seed " << seed;
    ASSERT_TRUE(mesh.equal()) << "seed " << seed;
    ASSERT_EQ(mesh.violations(), 0U);
    ASSERT_THAT(mesh.notices(), Not(Contains(HasSubstr("cannot"))));
  }
}

}  // namespace
