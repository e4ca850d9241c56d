#include "gossip/swim/membership.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "tests/support/gossip/member_world.h"

namespace gossip {
namespace {

using namespace std::chrono_literals;
using test::MemberWorld;

// A cluster that has run long enough for the members' probe phases to drift apart.
struct SettledWorld : MemberWorld {
  SettledWorld(std::size_t nodes, std::uint64_t seed) : MemberWorld(nodes, seed) {
    EXPECT_TRUE(run_until(5s, [&] { return all_alive(); }));
    run_for(10s);
  }
};

// Returns a message with the sender's `incarnation` and the given membership updates.
Swim update_message(std::uint64_t incarnation, std::vector<MembershipUpdate> updates) {
  return {SwimKind::kUpdates, 0, {}, incarnation, false, 0, std::move(updates)};
}

class ClusterOf : public testing::TestWithParam<std::size_t> {};

TEST_P(ClusterOf, DetectsADeadHostWithinFiveSeconds) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    SettledWorld world(GetParam(), seed);
    world.run_for(std::chrono::milliseconds(137 * seed));
    const std::size_t victim = seed % GetParam();
    world.kill_host(victim);
    EXPECT_TRUE(world.run_until(5s, [&] { return world.all_believe(victim, Liveness::kDead); }))
        << "seed " << seed;
    EXPECT_TRUE(world.all_alive()) << "seed " << seed;
  }
}

TEST_P(ClusterOf, DetectsADeadProcessWithinFourSecondsFromRefusedDials) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    SettledWorld world(GetParam(), seed);
    world.kill_process(0);  // Node 0 dials all others, so none of them dials it.
    world.kill_process(1);  // Only node 0, which is dead, dials node 1.
    world.kill_process(2);
    EXPECT_TRUE(world.run_until(4s,
                                [&] {
                                  return world.all_believe(0, Liveness::kDead) &&
                                         world.all_believe(2, Liveness::kDead);
                                }))
        << "seed " << seed;
    EXPECT_TRUE(world.all_alive()) << "seed " << seed;
  }
}

TEST(Membership, SuspectsADeadProcessThatNobodyRedialsWithoutWaitingForTheNextPeriod) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    SettledWorld world(3, seed);
    world.kill_process(0);
    EXPECT_TRUE(world.run_until(400ms, [&] { return world.all_believe(0, Liveness::kSuspect); }))
        << "seed " << seed;
  }
}

INSTANTIATE_TEST_SUITE_P(Sizes, ClusterOf, testing::Values(4, 32, 100));

TEST(Membership, StopsSuspectingDistantMembersOnceItHasMeasuredThem) {
  for (const auto round_trip : {450ms, 700ms, 1000ms}) {
    SCOPED_TRACE(round_trip.count());
    MemberWorld world(3, 1);
    world.set_latency(round_trip / 2);
    world.run_for(30s);
    EXPECT_FALSE(world.run_until(120s, [&] { return !world.all_alive(); }));
    EXPECT_EQ(world.deaths(), 0u);
    world.kill_host(2);
    EXPECT_TRUE(world.run_until(15s, [&] { return world.all_believe(2, Liveness::kDead); }));
  }
}

TEST(RoundTrips, OnePauseDoesNotChangeTheEstimate) {
  RoundTrips trips;
  EXPECT_FALSE(trips.of({1}));
  const auto after = [&](std::chrono::milliseconds sample) {
    trips.on_probe({}, {1}, 7);
    trips.on_ack({}, {1}, 8);  // For a probe that it has relayed.
    trips.on_ack(crdt::Instant(sample), {1}, 7);
    return trips.of({1});
  };
  EXPECT_EQ(after(20ms), 20ms);
  EXPECT_EQ(after(900ms), 20ms);
  EXPECT_EQ(after(800ms), 800ms);
}

TEST(Membership, AnIdleMemberSendsTwoMessagesPerPeriod) {
  SettledWorld world(32, 1);
  const std::uint64_t before = world.messages();
  world.run_for(80s);
  EXPECT_EQ(world.deaths(), 0u);
  EXPECT_LE(world.messages() - before, 32u * 2 * 100 + 64);  // One probe and one ack per period.
  EXPECT_GE(world.messages() - before, 32u * 2 * 99);
}

TEST(Membership, AMemberPausedForTwoSecondsRefutesAnySuspicion) {
  std::uint64_t refuted = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    SettledWorld world(32, seed);
    const std::uint64_t before = world.table(5).self().incarnation;
    world.pause(5, 2s);
    world.run_for(2s);
    EXPECT_TRUE(world.run_until(1s, [&] { return world.all_alive(); })) << "seed " << seed;
    EXPECT_EQ(world.deaths(), 0u) << "seed " << seed;
    refuted += world.table(5).self().incarnation - before;
  }
  EXPECT_GE(refuted, 5u);
}

TEST(Membership, APausedMemberDoesNotDeclareOthersDead) {
  SettledWorld world(32, 3);
  world.pause(5, 30s);
  world.run_for(31s);
  for (std::size_t node = 0; node < world.size(); ++node) {
    if (node == 5) continue;
    EXPECT_NE(world.table(5).find(MemberWorld::id(node))->state, Liveness::kDead);
  }
  EXPECT_TRUE(world.run_until(5s, [&] { return world.all_alive(); }));
}

TEST(Membership, OneBrokenLinkCausesNoDeath) {
  SettledWorld world(8, 4);
  world.cut(2, 3);
  world.run_for(60s);
  EXPECT_TRUE(world.all_alive());
  EXPECT_EQ(world.deaths(), 0u);
}

TEST(Membership, AMemberWithOnlyOneLinkIsProbedIndirectly) {
  SettledWorld world(8, 5);
  for (std::size_t other = 1; other < 7; ++other) world.cut(other, 7);
  world.run_for(60s);
  EXPECT_TRUE(world.all_alive());
  world.kill_host(7);
  EXPECT_TRUE(world.run_until(20s, [&] { return world.all_believe(7, Liveness::kDead); }));
}

TEST(Membership, ReadinessReachesAllAtOnceAndEndsWithTheLink) {
  SettledWorld world(4, 6);
  world.member(1).set_ready(world.now(), true);
  world.run_for(2s);
  EXPECT_TRUE(world.table(3).find(MemberWorld::id(1))->ready);
  world.cut(1, 3);
  world.run_for(1s);
  EXPECT_FALSE(world.table(3).find(MemberWorld::id(1))->ready);
  EXPECT_TRUE(world.table(2).find(MemberWorld::id(1))->ready);
}

TEST(Membership, ARemovedMemberIsDroppedAndUpdatesAboutItAreIgnored) {
  SettledWorld world(4, 7);
  for (std::size_t node = 0; node < 3; ++node) world.member(node).remove(MemberWorld::id(3));
  world.run_for(30s);
  for (std::size_t node = 0; node < 3; ++node) {
    EXPECT_EQ(world.table(node).find(MemberWorld::id(3)), nullptr);
    EXPECT_EQ(world.table(node).all().size(), 2u);
  }
}

TEST(Membership, AnAckFromTheWrongMemberDoesNotClearASuspicion) {
  SettledWorld world(4, 8);
  world.kill_host(3);
  for (int i = 0; i < 200; ++i) {
    for (std::uint32_t number = 0; number < 40; ++number) {
      world.inject(1, 0, {SwimKind::kAck, number, {}, 1, false, 0, {}});
    }
    world.run_for(50ms);
  }
  EXPECT_EQ(world.table(2).find(MemberWorld::id(3))->state, Liveness::kDead);
}

// --- Bugs reported against HashiCorp's memberlist ---

// #311: after a restart of all nodes at once, live ones stayed dead until the next push/pull.
TEST(Memberlist, Bug311AllMembersAreAliveAfterAFullRestart) {
  SettledWorld world(100, 11);
  for (std::size_t node = 0; node < world.size(); ++node) world.restart(node);
  EXPECT_TRUE(world.run_until(2 * Membership::kPeriod, [&] { return world.all_alive(); }));
  const std::size_t deaths = world.deaths();
  world.run_for(60s);
  EXPECT_TRUE(world.all_alive());
  EXPECT_EQ(world.deaths(), deaths);
}

// #312: a stale view revived a dead node for hours.
TEST(Memberlist, Bug312AStaleViewDoesNotReviveADeadMember) {
  SettledWorld world(8, 12);
  world.kill_host(7);
  world.pause(6, 60s);  // Node 6 keeps a view in which node 7 is alive.
  world.run_for(61s);
  EXPECT_TRUE(world.run_until(15s, [&] { return world.all_believe(7, Liveness::kDead); }));
  Swim view = update_message(1, {{MemberWorld::id(7), 1, Liveness::kAlive, MemberWorld::id(6)}});
  view.kind = SwimKind::kView;
  for (std::size_t node = 0; node < 6; ++node) world.inject(6, node, view);
  world.run_for(1s);
  EXPECT_TRUE(world.all_believe(7, Liveness::kDead));
  // With a higher incarnation, the node is probed indirectly and declared dead again.
  view.updates.front().incarnation = 9;
  for (std::size_t node = 0; node < 6; ++node) world.inject(6, node, view);
  world.run_for(30s);
  EXPECT_TRUE(world.all_believe(7, Liveness::kDead));
}

// #222: a node that was isolated from all others never rejoined.
TEST(Memberlist, Bug222ANodeThatWasCutOffForAnHourComesBack) {
  SettledWorld world(16, 13);
  for (std::size_t other = 0; other < 15; ++other) world.cut(other, 15);
  world.run_for(1h);
  EXPECT_TRUE(world.all_believe(15, Liveness::kDead));
  for (std::size_t other = 0; other < 15; ++other) {
    EXPECT_EQ(world.table(15).find(MemberWorld::id(other))->state, Liveness::kDead);
  }
  world.heal();
  EXPECT_TRUE(world.run_until(5s, [&] { return world.all_alive(); }));
}

// #358, #359: one message with the maximum incarnation evicted a node permanently.
TEST(Memberlist, Bug358AnUpdateWithAHugeIncarnationIsRefusedAndCounted) {
  SettledWorld world(8, 14);
  for (const std::uint64_t incarnation : {~std::uint64_t{0}, std::uint64_t{1} << 40}) {
    for (const Liveness state : {Liveness::kDead, Liveness::kSuspect, Liveness::kAlive}) {
      const MembershipUpdate forged{MemberWorld::id(3), incarnation, state, MemberWorld::id(1)};
      for (std::size_t node = 0; node < 8; ++node)
        world.inject(1, node, update_message(1, {forged}));
    }
  }
  EXPECT_EQ(world.violations(), 2u * 3 * 7);
  world.run_for(30s);
  EXPECT_TRUE(world.all_alive());
  EXPECT_EQ(world.deaths(), 0u);
}

// A member that forwarded the jump would itself be reported for a protocol violation.
TEST(OwnIncarnation, AJumpIsRefusedAndCountedOnce) {
  SettledWorld world(8, 14);
  world.inject(1, 0, update_message(std::uint64_t{1} << 40, {}));
  EXPECT_EQ(world.table(0).find(MemberWorld::id(1))->incarnation,
            world.table(1).self().incarnation);
  world.run_for(30s);
  EXPECT_EQ(world.violations(), 1u);
  EXPECT_TRUE(world.all_alive());
}

TEST(OwnIncarnation, AJumpOnANewLinkIsNotBlamedOnTheMembersThatRelayIt) {
  SettledWorld world(8, 14);
  world.cut(1, 2);
  world.roll_back(1, std::uint64_t{1} << 40);
  world.run_for(30s);
  EXPECT_EQ(world.table(0).find(MemberWorld::id(1))->state, Liveness::kAlive);
  EXPECT_EQ(world.violations(), 0u);
}

// The attack of #358 in many small steps. Each step is accepted and then refuted.
TEST(Memberlist, Bug359RepeatedFalseAccusationsDoNotEvictALinkedMember) {
  SettledWorld world(8, 15);
  for (int minute = 0; minute < 60; ++minute) {
    const std::uint64_t above = world.table(3).self().incarnation + MemberTable::kJumpMax - 1;
    const MembershipUpdate forged{MemberWorld::id(3), above, Liveness::kDead, MemberWorld::id(1)};
    for (std::size_t node = 0; node < 8; ++node) {
      if (node != 3) world.inject(1, node, update_message(1, {forged}));
    }
    world.run_for(60s);
    EXPECT_TRUE(world.all_alive());
  }
  EXPECT_EQ(world.deaths(), 0u);
}

// #178: a zero field was forwarded, and made the update unreadable for every node that joined.
TEST(Memberlist, Bug178AMessageWithoutAnIncarnationIsIgnored) {
  SettledWorld world(4, 16);
  world.inject(1, 0,
               update_message(0, {{MemberWorld::id(2), 5, Liveness::kDead, MemberWorld::id(1)}}));
  EXPECT_EQ(world.table(0).find(MemberWorld::id(2))->state, Liveness::kAlive);
  world.inject(1, 0,
               update_message(1, {{MemberWorld::id(2), 0, Liveness::kDead, MemberWorld::id(1)}}));
  EXPECT_EQ(world.table(0).find(MemberWorld::id(2))->state, Liveness::kAlive);
}

// The converse of #345: updates about unlisted members must not spread.
TEST(Memberlist, Bug345AnUpdateAboutAnUnknownMemberIsNotForwarded) {
  SettledWorld world(4, 17);
  const std::uint64_t before = world.messages();
  world.inject(1, 0, update_message(1, {{{4'711}, 5, Liveness::kAlive, MemberWorld::id(1)}}));
  EXPECT_EQ(world.table(0).find({4'711}), nullptr);
  EXPECT_EQ(world.messages(), before);
}

// #197 of the Rust memberlist: later reports of a node's death did not raise its stored
// incarnation, so an older alive message revived it.
TEST(Memberlist, Bug197ADeathUnderAGreaterIncarnationOutweighsAnOlderClaim) {
  SettledWorld world(8, 18);
  for (std::size_t other = 0; other < 7; ++other) world.cut(other, 7);
  world.kill_host(7);
  world.run_for(30s);
  const auto inject_update = [&](std::uint64_t incarnation, Liveness state) {
    world.inject(1, 0,
                 update_message(1, {{MemberWorld::id(7), incarnation, state, MemberWorld::id(1)}}));
    return world.table(0).find(MemberWorld::id(7))->state;
  };
  EXPECT_EQ(inject_update(10, Liveness::kDead), Liveness::kDead);
  EXPECT_EQ(inject_update(2, Liveness::kAlive), Liveness::kDead);
  EXPECT_EQ(world.table(0).find(MemberWorld::id(7))->incarnation, 10u);
}

// A store restored from a backup has a lower incarnation than the other members remember.
TEST(Membership, AMemberWhoseStoreWasRolledBackIsAliveAgainUnderAGreaterIncarnation) {
  SettledWorld world(8, 19);
  for (int i = 0; i < 5; ++i) {
    world.restart(3);
    world.run_for(2s);
  }
  world.kill_process(3);
  EXPECT_TRUE(world.run_until(10s, [&] { return world.all_believe(3, Liveness::kDead); }));
  world.roll_back(3, 1);
  EXPECT_TRUE(world.run_until(3s, [&] { return world.all_alive(); }));
  EXPECT_GT(world.table(3).self().incarnation, 5u);
}

}  // namespace
}  // namespace gossip
