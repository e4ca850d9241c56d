#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "gossip/peer/peer.h"
#include "gossip/roster/join.h"
#include "tests/gossip/peer/roster_mesh.h"
#include "tests/support/gossip/mesh.h"
#include "tests/support/gossip/roster_entries.h"

namespace {

using gossip::Member;
using gossip::RosterState;
using test::Mesh;
using test::RosterMesh;
using testing::Contains;
using testing::HasSubstr;
using testing::Not;
using testing::SizeIs;
using tests::Admissions;
using tests::kCluster;

TEST(PeerRoster, PeersLinkUsingOnlyTheRoster) {
  RosterMesh roster(3);
  ASSERT_TRUE(roster.mesh.settle());
  roster.mesh.write(0, "k", "p", "v");
  ASSERT_TRUE(roster.mesh.settle());
  EXPECT_EQ(roster.mesh.read(2, "k", "p"), "v");
  for (std::size_t i = 0; i < 3; ++i) EXPECT_EQ(roster.linked(i), 2U);
  EXPECT_TRUE(roster.mesh.equal());
}

TEST(PeerRoster, AJoinerIsLinkedByEveryPeerWithoutARestartAndBecomesActive) {
  RosterMesh roster(3);
  ASSERT_TRUE(roster.mesh.settle());
  roster.mesh.write(1, "k", "p", "v");
  const auto answer = roster.join(roster.token(1), "x", 3);
  ASSERT_TRUE(answer.has_value()) << answer.error().message;
  ASSERT_EQ(answer->refusal, "");
  EXPECT_EQ(answer->secrets, "shared");
  const std::size_t joiner = roster.add("x", *answer);
  ASSERT_TRUE(roster.mesh.settle());
  ASSERT_TRUE(roster.mesh.settle());  // Lets the others learn that it is active.
  for (std::size_t i = 0; i < 4; ++i) {
    EXPECT_EQ(roster.linked(i), 3U) << i;
    EXPECT_EQ(roster.state(i, public_key_of(tests::identity("x"))), RosterState::kActive) << i;
  }
  EXPECT_EQ(roster.mesh.read(joiner, "k", "p"), "v");
  EXPECT_TRUE(roster.mesh.equal());
}

// The deadline for redialling dead members must not stay due, or the peer would spin.
TEST(PeerRoster, APeerRemovedFromASparseClusterBecomesIdle) {
  RosterMesh roster(12, false, 4);
  roster.mesh.pass(std::chrono::seconds(10));
  roster.mesh.isolate(0);
  roster.mesh.pass(std::chrono::seconds(20));
  roster.set_state(0, RosterState::kRemoved, 2);
  roster.mesh.pass(std::chrono::seconds(10));
  EXPECT_GT(roster.mesh.peer(0).wake_at().value_or(crdt::Instant::max()), roster.mesh.now());
}

TEST(PeerRoster, ARemovedPeerLosesItsLinksEverywhereBeforeAnyTimePasses) {
  RosterMesh roster(4);
  ASSERT_TRUE(roster.mesh.settle());
  roster.mesh.write(3, "k", "p", "before");
  ASSERT_TRUE(roster.mesh.settle());
  roster.set_state(3, RosterState::kRemoved, 2);
  roster.deliver();
  for (std::size_t i = 0; i < 3; ++i) EXPECT_EQ(roster.linked(i), 2U) << i;
  EXPECT_EQ(roster.linked(3), 0U);
  roster.mesh.write(3, "k", "p", "after");
  roster.mesh.restart(3);
  roster.mesh.restart(0);
  static_cast<void>(roster.mesh.settle(10));
  for (std::size_t i = 0; i < 3; ++i) EXPECT_EQ(roster.mesh.read(i, "k", "p"), "before") << i;
  EXPECT_EQ(roster.linked(0), 2U);
}

// Otherwise the peer would keep accepting changes that no member ever receives.
TEST(PeerRoster, APeerRemovedWhileOfflineIsNotifiedWhenItReturns) {
  RosterMesh roster(3);
  ASSERT_TRUE(roster.mesh.settle());
  roster.mesh.isolate(2);
  roster.set_state(2, RosterState::kRemoved, 2);
  roster.deliver();
  EXPECT_EQ(roster.state(2, RosterMesh::key(2)), RosterState::kActive);
  roster.mesh.heal();
  roster.mesh.pass(std::chrono::seconds(15));
  EXPECT_EQ(roster.state(2, RosterMesh::key(2)), RosterState::kRemoved);
  EXPECT_EQ(roster.linked(2), 0U);
  EXPECT_EQ(roster.linked(0), 1U);
  const auto& notices = roster.mesh.notices();
  EXPECT_EQ(std::count_if(notices.begin(), notices.end(),
                          [](const std::string& notice) {
                            return notice.contains("that an operator removed it");
                          }),
            1);
}

// If both sides of a pair dialled, each link could replace the other and both could be lost.
TEST(PeerRoster, PeersThatStartAtOnceLinkOnceEach) {
  RosterMesh roster(5);
  ASSERT_TRUE(roster.mesh.settle());
  for (const std::string& notice : roster.mesh.notices()) {
    EXPECT_THAT(notice, Not(HasSubstr("replaces the old one")));
  }
}

// The peer that should dial has failed for a while, and has backed off.
TEST(PeerRoster, AReturningPeerIsLinkedWithinASecond) {
  RosterMesh roster(2);
  ASSERT_TRUE(roster.mesh.settle());
  const std::size_t waits = RosterMesh::key(0) < RosterMesh::key(1) ? 1 : 0;
  roster.mesh.isolate(waits);
  roster.mesh.pass(std::chrono::seconds(30));
  roster.mesh.heal();
  roster.mesh.restart(waits);
  roster.mesh.pass(std::chrono::seconds(1));
  EXPECT_EQ(roster.linked(waits), 1U);
}

TEST(PeerRoster, ARemovalEntryOverridesTheConfiguredPeerList) {
  RosterMesh roster(3, true);
  ASSERT_TRUE(roster.mesh.settle());
  roster.set_state(2, RosterState::kRemoved, 2);
  roster.deliver();
  roster.mesh.restart(0);
  static_cast<void>(roster.mesh.settle(10));
  EXPECT_EQ(roster.linked(0), 1U);
  EXPECT_THAT(roster.mesh.status(0), SizeIs(1));
}

// Filtering them would lose acknowledged changes.
TEST(PeerRoster, AcceptsRelayedChangesOfARemovedPeer) {
  RosterMesh roster(3);
  ASSERT_TRUE(roster.mesh.settle());
  roster.mesh.cut(0, 1);
  roster.mesh.cut(2, 1);
  roster.mesh.write(2, "k", "p", "acknowledged");
  roster.deliver();
  roster.set_state(2, RosterState::kRemoved, 2, 1);
  roster.set_state(2, RosterState::kRemoved, 2, 0);
  roster.deliver();
  roster.mesh.heal();
  static_cast<void>(roster.mesh.settle(10));
  EXPECT_EQ(roster.mesh.read(1, "k", "p"), "acknowledged");
}

TEST(PeerRoster, RefusesCountsAndReportsAForgedEntry) {
  RosterMesh roster(2);
  ASSERT_TRUE(roster.mesh.settle());
  ASSERT_TRUE(roster.mesh.settle());
  const std::uint64_t records = roster.mesh.digest(1).records;
  gossip::RosterEntry altered = roster.world.founder();
  altered.member.state = RosterState::kRemoved;
  const crdt::Record forged = to_record(kCluster, altered);
  roster.mesh.insert(0, {forged, {"t1", "honest"}});
  ASSERT_TRUE(roster.mesh.settle());
  EXPECT_EQ(roster.mesh.digest(1).records, records + 1);
  EXPECT_EQ(roster.mesh.peer(1).refusal_count(), 1U);
  EXPECT_THAT(roster.mesh.peer(1).last_refusals(),
              Contains(AllOf(HasSubstr("signature is wrong"), HasSubstr("forwarded it"))));
  // A scan, which requests missing records by key, must not store the entry either.
  roster.mesh.restart(1);
  ASSERT_TRUE(roster.mesh.settle());
  EXPECT_EQ(roster.mesh.digest(1).records, records + 1);
}

TEST(PeerRoster, ValidatesEntriesThatAnOperatorSubmits) {
  RosterMesh roster(1);
  Admissions outsider;
  outsider.operator_seed = tests::seed(7);
  const auto refused = roster.mesh.submit(0, to_record(kCluster, outsider.founder()));
  ASSERT_FALSE(refused.has_value());
  EXPECT_THAT(refused.error().message, HasSubstr("is not an operator of this cluster"));
  EXPECT_THAT(roster.mesh.submit(0, {"t1", "v"}).error().message, HasSubstr("not a roster entry"));
}

TEST(PeerRoster, ATokenAdmitsOneKeyUntilItExpires) {
  RosterMesh roster(2);
  ASSERT_TRUE(roster.mesh.settle());
  ASSERT_EQ(roster.join(roster.token(1), "x", 2)->refusal, "");
  EXPECT_THAT(roster.join(roster.token(1), "y", 2)->refusal, HasSubstr("already used by x"));
  roster.deliver();  // The other peer learns that the token is used.
  EXPECT_THAT(roster.join(roster.token(1, 1), "y", 2, 1)->refusal, HasSubstr("already used"));
  EXPECT_THAT(roster.join(roster.token(2, 0, 10), "y", 2)->refusal, HasSubstr("expired"));
  EXPECT_EQ(roster.mesh.peer(0).refusal_count(), 2U);
}

TEST(PeerRoster, InvitationsAndWithdrawalsReachEveryPeer) {
  RosterMesh roster(2);
  ASSERT_TRUE(roster.mesh.settle());
  const gossip::Token token = roster.token(1, 1);
  ASSERT_TRUE(roster.mesh.submit(0, to_record(kCluster, token.permit)).has_value());
  roster.deliver();
  EXPECT_THAT(roster.mesh.peer(1).roster().outstanding(tests::wall(0)), SizeIs(1));
  roster.mesh.restart(1);
  EXPECT_THAT(roster.mesh.peer(1).roster().outstanding(tests::wall(0)), SizeIs(1));
  ASSERT_TRUE(roster.mesh.settle());
  const auto gone = gossip::withdraw(kCluster, roster.world.operator_seed, token.permit.id);
  ASSERT_TRUE(roster.mesh.submit(0, to_record(kCluster, gone)).has_value());
  roster.deliver();
  EXPECT_THAT(roster.join(token, "x", 2, 1)->refusal, HasSubstr("withdrawn by an operator"));
}

// Otherwise two joiners with empty stores could activate each other.
TEST(PeerRoster, AJoinerIsNotActivatedByAnotherJoiner) {
  RosterMesh roster(1);
  gossip::Token second = roster.token(2);
  second.permit.suffix = 'y';
  second.permit = make_permit(kCluster, roster.world.operator_seed, second.permit.id,
                              tests::wall(1'000'000), 'y', second.permit.token_key);
  ASSERT_EQ(roster.join(roster.token(1), "x", 1)->refusal, "");
  const auto y = roster.join(second, "y", 2);
  const auto x = roster.join(roster.token(1), "x", 1);  // The second answer includes y.
  ASSERT_EQ(x->refusal + y->refusal, "");
  const std::size_t one = roster.add("x", *x);
  const std::size_t two = roster.add("y", *y);
  roster.mesh.cut(0, one);
  roster.mesh.cut(0, two);
  static_cast<void>(roster.mesh.settle(10));
  ASSERT_EQ(roster.linked(one) + roster.linked(two), 2U);
  for (const char* name : {"x", "y"}) {
    EXPECT_EQ(roster.state(two, public_key_of(tests::identity(name))), RosterState::kJoining);
  }
  roster.mesh.heal();
  ASSERT_TRUE(roster.mesh.settle());
  ASSERT_TRUE(roster.mesh.settle());
  EXPECT_EQ(roster.state(0, public_key_of(tests::identity("y"))), RosterState::kActive);
}

TEST(PeerRoster, ASessionWithAJoinerDoesNotEndCatchingUp) {
  RosterMesh roster(2);
  ASSERT_TRUE(roster.mesh.settle());
  const auto answer = roster.join(roster.token(1), "x", 2);
  ASSERT_EQ(answer->refusal, "");
  const std::size_t joiner = roster.add("x", *answer);
  roster.mesh.cut(0, 1);
  roster.mesh.cut(1, joiner);
  roster.mesh.set_catching_up(0);
  roster.mesh.restart(0);
  static_cast<void>(roster.mesh.settle(10));
  EXPECT_EQ(roster.linked(0), 1U);
  EXPECT_THAT(roster.mesh.catching_up(0), testing::Not(testing::IsEmpty()));
  roster.mesh.heal();
  ASSERT_TRUE(roster.mesh.settle());
  EXPECT_THAT(roster.mesh.catching_up(0), testing::IsEmpty());
}

TEST(PeerRoster, AnEntryHasNoEffectUntilItsOperatorIsTrusted) {
  RosterMesh roster(2);
  ASSERT_TRUE(roster.mesh.settle());
  Admissions second;
  second.operator_seed = tests::seed(7);
  gossip::Config wider = roster.mesh.config(0);
  wider.operators.insert(verify_key_of(second.operator_seed));
  roster.mesh.restart(0, wider);
  ASSERT_TRUE(roster.mesh.settle());
  Member drained = RosterMesh::member(1, RosterState::kDraining, 2);
  const crdt::Record entry = to_record(kCluster, second.by_operator(drained));
  ASSERT_TRUE(roster.mesh.submit(0, entry).has_value());
  ASSERT_TRUE(roster.mesh.settle());
  EXPECT_EQ(roster.state(1, RosterMesh::key(1)), RosterState::kActive);
  gossip::Config taught = roster.mesh.config(1);
  taught.operators = wider.operators;
  roster.mesh.restart(1, taught);
  ASSERT_TRUE(roster.mesh.settle());
  EXPECT_EQ(roster.state(1, RosterMesh::key(1)), RosterState::kDraining);
  EXPECT_TRUE(roster.mesh.equal());
}

TEST(PeerRoster, ARemovedNodeStopsDialling) {
  RosterMesh roster(3);
  ASSERT_TRUE(roster.mesh.settle());
  // Submit at the node itself, because a message from the others is lost when they close the link.
  roster.set_state(2, RosterState::kRemoved, 2, 2);
  roster.deliver();
  EXPECT_THAT(roster.mesh.status(2), SizeIs(0));
  roster.mesh.restart(2);
  roster.mesh.pass(std::chrono::seconds(30));
  EXPECT_THAT(roster.mesh.status(2), SizeIs(0));
  EXPECT_THAT(roster.mesh.notices(), Contains(HasSubstr("removed this peer from the cluster")));
}

TEST(PeerRoster, AStaticClusterWarnsAboutASharedSuffix) {
  Mesh mesh(2, 5, [](std::size_t, gossip::Config& config) { config.suffix = 'b'; });
  ASSERT_TRUE(mesh.settle());
  EXPECT_THAT(mesh.notices(), Contains(HasSubstr("same task-number suffix as this peer, b")));
  EXPECT_EQ(mesh.status(0).front().suffix, 'b');
}

TEST(PeerRoster, APeerThatIsCatchingUpRefusesJoins) {
  RosterMesh roster(2);
  ASSERT_TRUE(roster.mesh.settle());
  roster.mesh.cut(0, 1);
  roster.mesh.set_catching_up(0);
  EXPECT_THAT(roster.join(roster.token(1), "x", 2)->refusal, HasSubstr("catching up"));
  EXPECT_EQ(roster.join(roster.token(1, 1), "x", 2, 1)->refusal, "");
}

TEST(PeerRoster, FlagsBothKeysThatUsedOneTokenDuringAPartition) {
  RosterMesh roster(2);
  ASSERT_TRUE(roster.mesh.settle());
  roster.mesh.cut(0, 1);
  ASSERT_EQ(roster.join(roster.token(1, 0), "x", 2, 0)->refusal, "");
  ASSERT_EQ(roster.join(roster.token(1, 1), "y", 3, 1)->refusal, "");
  roster.mesh.heal();
  static_cast<void>(roster.mesh.settle(10));
  for (std::size_t at = 0; at < 2; ++at) {
    for (const char* name : {"x", "y"}) {
      const auto* status = roster.mesh.peer(at).roster().find(public_key_of(tests::identity(name)));
      ASSERT_NE(status, nullptr);
      EXPECT_THAT(status->flags, Contains(gossip::RosterFlag::kSharedToken));
    }
  }
}

// The sponsor fails before the partition heals, so no other peer can supply the joiner's entry.
TEST(PeerRoster, ANodeThatJoinedDuringAPartitionIntroducesItself) {
  std::set<bool> first_to_dial;
  for (const std::string name : {"u", "v", "w", "x"}) {
    RosterMesh roster(2);
    ASSERT_TRUE(roster.mesh.settle());
    roster.mesh.cut(0, 1);
    const auto answer = roster.join(roster.token(1, 1), name, 2, 1);
    ASSERT_TRUE(answer.has_value()) << answer.error().message;
    const std::size_t joiner = roster.add(name, *answer);
    roster.mesh.cut(0, joiner);
    ASSERT_TRUE(roster.mesh.settle());
    roster.mesh.write(joiner, "k", "p", "v");
    ASSERT_TRUE(roster.mesh.settle());
    roster.mesh.isolate(1);
    roster.mesh.heal(0, joiner);
    roster.mesh.pass(2 * gossip::Peer::kFallbackDialEvery);
    EXPECT_EQ(roster.mesh.read(0, "k", "p"), "v") << name;
    first_to_dial.insert(public_key_of(tests::identity(name)) < RosterMesh::key(0));
  }
  EXPECT_THAT(first_to_dial, SizeIs(2)) << "either may be the one that dials first";
}

TEST(PeerRoster, RefusesAJoinWithATokenOfAnotherCluster) {
  RosterMesh roster(1);
  gossip::Token token = roster.token(1);
  token.cluster = "other";
  EXPECT_FALSE(roster.join(token, "x", 1).has_value());
  EXPECT_EQ(roster.linked(0), 0U);
}

TEST(PeerRoster, APeerThatIsJoiningDoesNotMakeTheClusterIncomplete) {
  RosterMesh roster(2);
  ASSERT_TRUE(roster.mesh.settle());
  ASSERT_TRUE(roster.mesh.peer(0).complete());
  ASSERT_EQ(roster.join(roster.token(1), "x", 2)->refusal, "");
  EXPECT_TRUE(roster.mesh.peer(0).complete());
}

// Roster entries are stored forever on every peer, so their number must be limited.
TEST(PeerRoster, RateLimitsAddressUpdatesOfADuplicateIdentity) {
  RosterMesh roster(2);
  gossip::Config config;
  config.cluster = kCluster;
  config.identity = tests::identity("b");
  config.address = "1";
  config.roster = {roster.by_operator(RosterMesh::member(0, RosterState::kActive, 1)),
                   roster.by_operator(RosterMesh::member(1, RosterState::kActive, 1))};
  roster.set_up(config);
  roster.mesh.restart(1, config);
  ASSERT_TRUE(roster.mesh.settle());
  const auto member = [&] { return roster.mesh.peer(0).roster().find(RosterMesh::key(1))->member; };
  constexpr std::uint64_t kUpdatesByCopy = 20;
  for (std::uint64_t round = 0; round < kUpdatesByCopy; ++round) {
    Member copy = member();
    ++copy.version;
    copy.address = "9";
    ASSERT_TRUE(
        roster.mesh.submit(0, to_record(kCluster, sign_as_self(kCluster, copy, config.identity)))
            .has_value());
    roster.deliver();
  }
  EXPECT_LE(member().version, 1 + kUpdatesByCopy + 1);
  for (int i = 0; i < 20 && member().address != "1"; ++i) roster.mesh.pass(std::chrono::seconds(1));
  EXPECT_EQ(member().address, "1") << "the copy is gone";
}

// The other peers must then dial the new address.
TEST(PeerRoster, AnAddressChangeReachesTheOtherPeers) {
  RosterMesh roster(3);
  ASSERT_TRUE(roster.mesh.settle());
  Member moved = RosterMesh::member(1, RosterState::kActive, 2);
  moved.address = "2";
  ASSERT_TRUE(roster.mesh.submit(0, roster.by_operator(moved)).has_value());
  roster.deliver();
  const auto all = roster.mesh.status(2);
  EXPECT_TRUE(std::any_of(all.begin(), all.end(), [](const auto& peer) {
    return peer.name == "b" && peer.address == "2";
  }));
}

}  // namespace
