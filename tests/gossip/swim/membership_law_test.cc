// Membership guarantees for large clusters and long runs.
#include <gtest/gtest.h>

#include "gossip/swim/membership.h"
#include "tests/support/case_count.h"
#include "tests/support/gossip/member_world.h"

namespace gossip {
namespace {

using namespace std::chrono_literals;
using test::MemberWorld;

// Each of 32 members is paused 5% of the time, for up to two seconds at once.
TEST(MembershipLaw, NobodyIsDeclaredDeadInAnHourOfPauses) {
  MemberWorld world(32, 1);
  ASSERT_TRUE(world.run_until(5s, [&] { return world.all_alive(); }));
  const auto draw = [&](std::uint64_t ms) {
    return std::chrono::milliseconds(world.rng().below(ms));
  };
  std::vector<crdt::Instant> next;
  for (std::size_t node = 0; node < world.size(); ++node)
    next.push_back(world.now() + draw(38'000));
  const crdt::Instant until = world.now() + 1h;
  std::size_t pauses = 0;
  while (world.now() < until) {
    world.run_for(10ms);
    for (std::size_t node = 0; node < world.size(); ++node) {
      if (next[node] > world.now()) continue;
      const auto pause = draw(2'001);
      world.pause(node, pause);
      ++pauses;
      next[node] = world.now() + pause + draw(38'000);
    }
  }
  EXPECT_GT(pauses, 5'000u);
  EXPECT_EQ(world.deaths(), 0u);
  EXPECT_TRUE(world.run_until(10s, [&] { return world.all_alive(); }));
}

// The cost grows with the square of the size, so only a full run has a thousand members.
const std::size_t kLargeCluster = tests::case_count(200, 1'000);

void restart_nine_in_ten(MemberWorld& world) {
  for (std::size_t node = 0; node < world.size(); ++node) world.kill_process(node);
  for (std::size_t node = 0; node < world.size(); ++node) {
    if (node % 10 != 0) world.restart(node);
  }
}

bool each_tenth_is_dead(const MemberWorld& world) {
  for (std::size_t node = 0; node < world.size(); node += 10) {
    if (!world.all_believe(node, Liveness::kDead)) return false;
  }
  return true;
}

// All members stop, and nine in ten restart. Exactly the others must be declared dead.
TEST(MembershipLaw, AfterAMassRestartOnlyTheAbsentAreDeclaredDead) {
  MemberWorld world(kLargeCluster, 3);
  ASSERT_TRUE(world.run_until(3 * Membership::kPeriod, [&] { return world.all_alive(); }));
  world.run_for(3s);
  EXPECT_EQ(world.deaths(), 0u);
  restart_nine_in_ten(world);
  EXPECT_TRUE(world.run_until(4 * Membership::kPeriod, [&] { return world.all_alive(); }));
  EXPECT_TRUE(world.run_until(60s, [&] { return each_tenth_is_dead(world); }));
  EXPECT_TRUE(world.all_alive());
}

// Large clusters are sparse. Every running member's update must reach all members before they
// declare the silent ones dead.
TEST(MembershipLaw, AMassRestartOfASparseClusterCausesNoFalseDeaths) {
  MemberWorld world(kLargeCluster, 3, true);
  ASSERT_TRUE(world.run_until(5s, [&] { return world.all_alive(); }));
  restart_nine_in_ten(world);
  EXPECT_TRUE(world.run_until(5s, [&] { return world.all_alive(); }));
  EXPECT_TRUE(world.run_until(15s, [&] { return each_tenth_is_dead(world); }));
  EXPECT_TRUE(world.all_alive());
  EXPECT_EQ(world.deaths(), 0u);
}

}  // namespace
}  // namespace gossip
