// Stores that may have lost data: how a peer detects that it must catch up, and when it has.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "gossip/peer/peer.h"
#include "tests/support/gossip/mesh.h"

namespace {

using test::Mesh;
using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

void cut_off(Mesh& mesh, std::size_t node) {
  for (std::size_t other = 0; other < mesh.size(); ++other) {
    if (other != node) mesh.cut(node, other);
  }
}

// Runs the mesh until `node` is catching up. Returns false after 2,000 steps.
bool falls_behind(Mesh& mesh, std::size_t node) {
  for (int steps = 0; steps < 2'000; ++steps) {
    if (!mesh.catching_up(node).empty()) return true;
    if (!mesh.deliver_one()) mesh.pass_time();
  }
  return false;
}

TEST(PeerCatchUp, APeersCursorRevealsARollbackAndOneFullSyncRepairsIt) {
  Mesh mesh(2, 31);
  ASSERT_TRUE(mesh.settle());
  const node::MemoryStore backup = mesh.snapshot(0);
  mesh.write(0, "k", "lost", "1");
  ASSERT_TRUE(mesh.settle());
  mesh.roll_back(0, backup);
  EXPECT_THAT(mesh.catching_up(0), IsEmpty());
  EXPECT_TRUE(falls_behind(mesh, 0));
  EXPECT_THAT(mesh.catching_up(0), HasSubstr("b has replicated this peer's log up to row 1,"));
  EXPECT_THAT(mesh.notices(), Contains(HasSubstr("this store was rolled back")));
  ASSERT_TRUE(mesh.settle());
  EXPECT_THAT(mesh.catching_up(0), IsEmpty());
  EXPECT_EQ(mesh.peer(0).rollbacks_found(), 1);
  EXPECT_EQ(mesh.read(0, "k", "lost"), "1");
}

TEST(PeerCatchUp, AnAnnouncedRestoreIsNotCountedAsARollback) {
  Mesh mesh(2, 38);
  ASSERT_TRUE(mesh.settle());
  const node::MemoryStore backup = mesh.snapshot(0);
  mesh.write(0, "k", "lost", "1");
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.roll_back(0, backup);
  mesh.set_catching_up(0);
  mesh.restart(0);
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.peer(0).rollbacks_found(), 0);
  EXPECT_THAT(mesh.catching_up(0), IsEmpty());
  EXPECT_EQ(mesh.read(0, "k", "lost"), "1");
}

TEST(PeerCatchUp, DetectsAWipedDisk) {
  Mesh mesh(2, 32);
  const node::MemoryStore empty;
  mesh.write(0, "k", "lost", "1");
  ASSERT_TRUE(mesh.settle());
  mesh.roll_back(0, empty);
  EXPECT_TRUE(falls_behind(mesh, 0));
  ASSERT_TRUE(mesh.settle());
  EXPECT_THAT(mesh.catching_up(0), IsEmpty());
  EXPECT_EQ(mesh.read(0, "k", "lost"), "1");
}

// Otherwise an operator who relies on the status to remove the peer would lose its newer writes.
TEST(PeerCatchUp, DoesNotReportARolledBackPeerAsCoveredTooEarly) {
  Mesh mesh(2, 39);
  ASSERT_TRUE(mesh.settle());
  const node::MemoryStore backup = mesh.snapshot(1);
  for (int i = 0; i < 5; ++i) mesh.write(1, "k", "old", std::to_string(i));
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.roll_back(1, backup);
  mesh.write(1, "k", "new", "x");
  mesh.heal();
  bool linked = false;
  for (int steps = 0; steps < 2'000 && mesh.read(0, "k", "new") != "x"; ++steps) {
    const gossip::PeerStatus status = mesh.status(0).front();
    if (status.state == "linked") {
      linked = true;
      EXPECT_LT(status.our_cursor, status.their_head);
    }
    if (!mesh.deliver_one()) mesh.pass_time();
  }
  EXPECT_TRUE(linked);
  ASSERT_TRUE(mesh.settle());
  EXPECT_GE(mesh.status(0).front().our_cursor, mesh.status(0).front().their_head);
}

TEST(PeerCatchUp, ALosslessRestartIsNotReportedAsARollback) {
  Mesh mesh(3, 33);
  for (int i = 0; i < 5; ++i) {
    mesh.write(static_cast<std::size_t>(i) % 3, "k", "p", std::to_string(i));
    ASSERT_TRUE(mesh.settle());
    mesh.restart(static_cast<std::size_t>(i + 1) % 3);
    ASSERT_TRUE(mesh.settle());
  }
  EXPECT_THAT(mesh.notices(), Not(Contains(HasSubstr("rolled back"))));
}

TEST(PeerCatchUp, SyncingWithAPeerThatIsCatchingUpDoesNotEndCatchUp) {
  Mesh mesh(3, 34);
  mesh.write(2, "k", "p", "1");
  ASSERT_TRUE(mesh.settle());
  cut_off(mesh, 2);
  mesh.set_catching_up(0);
  mesh.set_catching_up(1);
  mesh.restart(0);
  mesh.restart(1);
  mesh.settle(10);
  EXPECT_THAT(mesh.catching_up(0), Not(IsEmpty()));
  EXPECT_THAT(mesh.catching_up(1), Not(IsEmpty()));
  EXPECT_TRUE(mesh.status(0).front().catching_up);
  mesh.heal(0, 2);  // Peer 1 syncs only with peer 0, after that has caught up.
  ASSERT_TRUE(mesh.settle());
  EXPECT_THAT(mesh.catching_up(0), IsEmpty());
  EXPECT_THAT(mesh.catching_up(1), IsEmpty());
}

TEST(PeerCatchUp, IfAllPeersAreRestoredEachMustSyncWithAllOthers) {
  Mesh mesh(3, 35);
  mesh.write(0, "k", "p", "1");
  ASSERT_TRUE(mesh.settle());
  for (std::size_t node = 0; node < 3; ++node) {
    mesh.set_catching_up(node);
    mesh.restart(node);
  }
  cut_off(mesh, 2);
  mesh.settle(10);
  EXPECT_THAT(mesh.catching_up(0), Not(IsEmpty())) << "what 2 knows is not here";
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  for (std::size_t node = 0; node < 3; ++node) EXPECT_THAT(mesh.catching_up(node), IsEmpty());
}

TEST(PeerCatchUp, TheCatchUpFlagSurvivesARestart) {
  Mesh mesh(2, 36);
  mesh.cut(0, 1);
  mesh.set_catching_up(0);
  mesh.restart(0);
  EXPECT_EQ(mesh.catching_up(0), "it was restored");
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  mesh.restart(0);
  EXPECT_THAT(mesh.catching_up(0), IsEmpty());
}

TEST(PeerCatchUp, APeerThatReturnsToCompactedLogsRestoresNothingAndLosesNothing) {
  for (const std::size_t source : {0, 1}) {
    Mesh mesh(3, 38);
    const auto key = [](auto i) { return "alert" + std::to_string(i); };
    for (int i = 0; i < 150; ++i) mesh.write(0, key(i), "p", "old");
    ASSERT_TRUE(mesh.settle());
    mesh.isolate(2);
    mesh.write(2, key(7), "p", "new");
    for (int i = 0; i < 150; ++i) mesh.remove(i % 2, key(i), "p");
    for (const std::size_t writer : {0, 1}) mesh.write(writer, "both", key(writer), "v");
    mesh.pass(std::chrono::minutes(6));  // Until after the first scrub.
    mesh.heal(source, 2);
    ASSERT_TRUE(mesh.settle());
    for (int i = 0; i < 150; ++i) EXPECT_EQ(mesh.read(2, key(i), "p"), i == 7 ? "new" : "");
    EXPECT_TRUE(mesh.equal());
  }
}

TEST(PeerCatchUp, AStaleCursorAfterAFullSyncIsOnlyCounted) {
  Mesh mesh(3, 37);
  ASSERT_TRUE(mesh.settle());
  const node::MemoryStore backup = mesh.snapshot(0);
  mesh.write(0, "k", "lost", "1");
  ASSERT_TRUE(mesh.settle());
  cut_off(mesh, 2);
  mesh.roll_back(0, backup);
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.peer(0).rollbacks_found(), 1);
  mesh.heal();
  EXPECT_FALSE(falls_behind(mesh, 0));
  EXPECT_EQ(mesh.peer(0).rollbacks_found(), 2);
}

}  // namespace
