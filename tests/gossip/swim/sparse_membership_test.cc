// Membership in sparse clusters, where a member learns about most others only through gossip.
#include <gtest/gtest.h>

#include "tests/support/gossip/member_world.h"

namespace gossip {
namespace {

using namespace std::chrono_literals;
using test::MemberWorld;

struct SparseWorld : MemberWorld {
  explicit SparseWorld(std::uint64_t seed) : MemberWorld(100, seed, true) {
    EXPECT_TRUE(run_until(10s, [&] { return all_alive(); }));
    run_for(10s);
  }
};

TEST(SparseMembership, ADeadHostIsKnownToAHundredWithinFiveSeconds) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    SparseWorld world(seed);
    world.run_for(std::chrono::milliseconds(137 * seed));
    world.kill_host(seed);
    EXPECT_TRUE(world.run_until(5s, [&] { return world.all_believe(seed, Liveness::kDead); }))
        << "seed " << seed;
    EXPECT_TRUE(world.all_alive()) << "seed " << seed;
    EXPECT_EQ(world.deaths(), 0u) << "seed " << seed;
  }
}

TEST(SparseMembership, AFewBrokenLinksCauseNoDeath) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    SparseWorld world(seed);
    const std::size_t node = world.rng().below(100);
    for (std::size_t other = 0, cut = 0; other < 100 && cut < 4; ++other) {
      if (other == node || !world.links(node, other)) continue;
      world.cut(node, other);
      ++cut;
    }
    world.run_for(60s);
    EXPECT_TRUE(world.all_alive()) << "seed " << seed;
    EXPECT_EQ(world.deaths(), 0u) << "seed " << seed;
  }
}

TEST(SparseMembership, AMemberPausedForTwoSecondsRefutesAnySuspicion) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    SparseWorld world(seed);
    world.pause(5, 2s);
    world.run_for(2s);
    EXPECT_TRUE(world.run_until(3s, [&] { return world.all_alive(); })) << "seed " << seed;
    EXPECT_EQ(world.deaths(), 0u) << "seed " << seed;
  }
}

TEST(SparseMembership, ReadinessReachesEveryMember) {
  SparseWorld world(1);
  const auto known = [&](bool ready) {
    for (std::size_t node = 0; node < world.size(); ++node) {
      if (node != 7 && world.table(node).find(MemberWorld::id(7))->ready != ready) return false;
    }
    return true;
  };
  for (const bool ready : {true, false, true}) {
    world.member(7).set_ready(world.now(), ready);
    EXPECT_TRUE(world.run_until(4s, [&] { return known(ready); }));
  }
}

TEST(SparseMembership, AllMembersAreAliveAfterAFullRestart) {
  SparseWorld world(1);
  for (std::size_t node = 0; node < world.size(); ++node) world.restart(node);
  EXPECT_TRUE(world.run_until(10s, [&] { return world.all_alive(); }));
  const std::size_t deaths = world.deaths();
  world.run_for(60s);
  EXPECT_TRUE(world.all_alive());
  EXPECT_EQ(world.deaths(), deaths);
}

TEST(SparseMembership, AMemberIsolatedForAnHourRejoins) {
  SparseWorld world(2);
  for (std::size_t other = 0; other < 100; ++other) {
    if (other != 42 && world.links(42, other)) world.cut(42, other);
  }
  world.run_for(1h);
  EXPECT_TRUE(world.all_believe(42, Liveness::kDead));
  world.heal();
  EXPECT_TRUE(world.run_until(10s, [&] { return world.all_alive(); }));
}

}  // namespace
}  // namespace gossip
