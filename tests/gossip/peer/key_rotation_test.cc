// What peers that have missed a rotation of the operator key learn in a handshake.
#include <gtest/gtest.h>

#include "gossip/send/roster_sync.h"
#include "tests/gossip/peer/roster_mesh.h"
#include "tests/gossip/roster/rotations.h"

namespace test {
namespace {

using gossip::RosterState;

void rotate_at_first_peer(RosterMesh& roster, std::uint8_t from, std::uint8_t to) {
  roster.mesh.submit(0, tests::rotation_in(roster.mesh.peer(0).roster(), from, to)).value();
}

TEST(PeerKeyRotation, APeerThatAReplacedKeyRemovedReturnsAndIsFlagged) {
  RosterMesh roster(2);
  ASSERT_TRUE(roster.mesh.settle());
  roster.mesh.cut(0, 1);
  rotate_at_first_peer(roster, tests::kFirstOperator, 1);
  roster.set_state(1, RosterState::kRemoved, 2, 1);
  roster.mesh.heal();
  for (int round = 0; round < 3; ++round) {
    roster.mesh.pass(std::chrono::seconds(10));
    static_cast<void>(roster.mesh.settle(10));
  }
  for (const std::size_t peer : {0, 1}) {
    EXPECT_EQ(roster.linked(peer), 1U);
    EXPECT_EQ(roster.mesh.peer(peer).roster().find(RosterMesh::key(1))->flags,
              std::vector{gossip::RosterFlag::kVoidRemoval});
  }
}

TEST(PeerKeyRotation, ReportsOnlyALimitedNumberOfUnapprovedDialers) {
  RosterMesh roster(1);
  rotate_at_first_peer(roster, tests::kFirstOperator, 1);
  for (std::size_t i = 1; i <= gossip::RosterSync::kUnapprovedMax + 1; ++i) {
    gossip::Member late = RosterMesh::member(i, RosterState::kActive, 1);
    late.suffix = 'x';
    gossip::JoinAnswer files;
    files.entries = {roster.by_operator(late), roster.mesh.config(0).roster.front()};
    roster.add(late.name, files);
  }
  static_cast<void>(roster.mesh.settle(10));
  EXPECT_EQ(roster.mesh.peer(0).roster().unapproved().size(), gossip::RosterSync::kUnapprovedMax);
  EXPECT_EQ(roster.linked(0), 0U);
}

}  // namespace
}  // namespace test
