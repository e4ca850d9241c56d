#include <gtest/gtest.h>

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <variant>

#include "gossip/protocol/wire.h"
#include "tests/gossip/peer/roster_mesh.h"

namespace {

class PeerRemoval : public testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(mesh.settle()); }

  void start(std::size_t leaving, std::size_t at) {
    const auto entry =
        roster.by_operator(test::RosterMesh::member(leaving, gossip::RosterState::kRemoved, 2));
    mesh.act(at, [&](gossip::Peer& peer) {
      EXPECT_TRUE(peer.start_removal(test::RosterMesh::key(leaving), entry));
    });
  }
  bool removed(std::size_t node, std::size_t at) {
    return mesh.peer(at).roster().removed(test::RosterMesh::key(node));
  }
  void deliver_until(const std::function<bool()>& reached) {
    while (!reached()) ASSERT_TRUE(mesh.deliver_one());
  }
  // Peer 2 writes a value that reaches only peer 1, and is then lost.
  void leave_the_only_copy_on_peer_1() {
    mesh.cut(0, 2);
    mesh.write(2, "k", "p", "relayed");
    deliver_until([&] { return mesh.read(1, "k", "p") == "relayed"; });
    mesh.isolate(2);
    ASSERT_NE(mesh.read(0, "k", "p"), "relayed");
  }

  test::RosterMesh roster{3};
  test::Mesh& mesh = roster.mesh;
};

TEST_F(PeerRemoval, WaitsForAChangeThatThePeerOnlyRelays) {
  leave_the_only_copy_on_peer_1();
  const gossip::PeerStatus seen = mesh.status(0).front();
  ASSERT_GE(seen.our_cursor, seen.their_head) << "these figures do not show the change";
  start(1, 0);
  deliver_until([&] { return removed(1, 1); });
  EXPECT_EQ(mesh.read(0, "k", "p"), "relayed");
  mesh.pass(std::chrono::seconds(30));  // A Mesh drops the bytes in flight when a link closes.
  EXPECT_TRUE(removed(1, 0));
}

// Only one peer of a pair dials first, so both directions are needed.
class PeerRemovalBy : public PeerRemoval, public testing::WithParamInterface<std::size_t> {};

TEST_P(PeerRemovalBy, AsksAtOnceForAConfirmationThatWasLost) {
  const std::size_t leaving = 1 - GetParam();
  mesh.isolate(2);
  start(leaving, GetParam());
  deliver_until([&] { return removed(leaving, leaving); });
  mesh.pass(std::chrono::seconds(2));
  EXPECT_TRUE(removed(leaving, GetParam()));
}

INSTANTIATE_TEST_SUITE_P(EitherPeer, PeerRemovalBy, testing::Values(0, 1));

TEST_F(PeerRemoval, WaitsForAWriteMadeJustBeforeTheCommit) {
  start(1, 0);
  deliver_until([&] { return mesh.peer(0).removal_progress().committed; });
  mesh.write(1, "k", "p", "late");
  deliver_until([&] { return removed(1, 1); });
  EXPECT_EQ(mesh.read(0, "k", "p"), "late");
}

TEST_F(PeerRemoval, FinishesWhileOtherPeersKeepWriting) {
  start(1, 0);
  for (int i = 0; i < 200 && !removed(1, 1); ++i) {
    mesh.write(2, "k", "p", std::to_string(i));
    for (int piece = 0; piece < 8; ++piece) mesh.deliver_one();
  }
  EXPECT_TRUE(removed(1, 1));
}

TEST_F(PeerRemoval, ACancelledPeerFetchesTheChangesThatItIgnored) {
  start(1, 0);
  deliver_until([&] { return mesh.peer(1).leaving(); });
  mesh.act(0, [](gossip::Peer& peer) { peer.cancel_removal(); });
  mesh.write(2, "k", "p", "meanwhile");
  ASSERT_TRUE(mesh.settle());
  EXPECT_FALSE(mesh.peer(1).leaving());
  EXPECT_FALSE(removed(1, 1));
  EXPECT_EQ(mesh.read(1, "k", "p"), "meanwhile");
}

// Otherwise a set reconciliation that outlasts one attempt would never finish.
TEST_F(PeerRemoval, ACancelledPeerRestartsNoScanThatItDidNotInterrupt) {
  std::map<std::size_t, crdt::ReceivedNames> names;
  int scans = 0;
  mesh.tap([&](std::size_t from, std::size_t to, crdt::BytesView frame) {
    if (from != 1) return crdt::Bytes(frame);
    const auto read = gossip::read_frame(frame, names[to]);
    for (const gossip::Message& message : read.value().messages)
      scans += std::holds_alternative<gossip::Resume>(message) ? 1 : 0;
    return crdt::Bytes(frame);
  });
  mesh.restart(1);  // The tap sees only new links.
  mesh.pass(std::chrono::seconds(30));
  const int before = scans;
  ASSERT_GT(before, 0);
  start(1, 0);
  deliver_until([&] { return mesh.peer(1).leaving(); });
  mesh.act(0, [](gossip::Peer& peer) { peer.cancel_removal(); });
  ASSERT_TRUE(mesh.settle());
  EXPECT_FALSE(mesh.peer(1).leaving());
  EXPECT_EQ(scans, before);
}

TEST_F(PeerRemoval, AClosedLinkEndsTheAttemptOnBothSides) {
  start(1, 0);
  deliver_until([&] { return mesh.peer(1).leaving(); });
  mesh.cut(0, 1);
  mesh.pass(std::chrono::seconds(5));
  EXPECT_TRUE(mesh.peer(0).removal_progress().link_closed);
  EXPECT_FALSE(mesh.peer(0).removal_progress().committed);
  EXPECT_FALSE(mesh.peer(1).leaving());
  EXPECT_FALSE(removed(1, 1));
}

TEST_F(PeerRemoval, TwoPeersCannotRemoveEachOther) {
  leave_the_only_copy_on_peer_1();
  start(1, 0);
  start(0, 1);
  mesh.pass(std::chrono::seconds(5));
  EXPECT_FALSE(removed(0, 0) && removed(1, 1));
  EXPECT_TRUE(mesh.peer(0).removal_progress().refused || mesh.peer(1).removal_progress().refused);
}

TEST_F(PeerRemoval, ARemovedPeerNotifiesTheMembersThatMissedItsEntry) {
  mesh.isolate(1);
  roster.set_state(1, gossip::RosterState::kRemoved, 2, 1);
  mesh.heal();
  mesh.pass(std::chrono::seconds(30));
  EXPECT_TRUE(removed(1, 0));
  EXPECT_TRUE(removed(1, 2));
  EXPECT_EQ(roster.linked(1), 0U);
}

using PeerConfirmation = PeerRemoval;

TEST_F(PeerConfirmation, AnUnacknowledgedPushCountsAsLag) {
  mesh.write(0, "k", "p", "v");
  EXPECT_EQ(mesh.status(0).front().lag, 1U);
  mesh.pass(std::chrono::seconds(1));
  EXPECT_EQ(mesh.status(0).front().lag, 0U);
}

TEST_F(PeerConfirmation, AHolderOfARowHasTheEarlierRowsToo) {
  leave_the_only_copy_on_peer_1();
  const std::uint64_t row = mesh.write(1, "other", "p", "v");
  mesh.act(1, [&](gossip::Peer& peer) { peer.inquire(mesh.now(), row); });
  deliver_until([&] {
    return mesh.peer(1).holders(row).front().durable || mesh.peer(1).holders(row).back().durable;
  });
  EXPECT_EQ(mesh.read(0, "k", "p"), "relayed");
}

}  // namespace
