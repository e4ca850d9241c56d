#include "gossip/receive/cursor_tracker.h"

#include <gtest/gtest.h>

#include "gossip/protocol/peer_limits.h"
#include "tests/support/gossip/component_rig.h"

namespace gossip {
namespace {

struct CursorTrackerTest : testing::Test, test::ComponentRig {
  void receive(std::uint64_t seq) {
    ASSERT_TRUE(link.receiver.arrived(seq));
    link.receiver.cover(seq);
    cursors.advance(now, link);
  }
  std::uint64_t stored() { return repository.cursors().peer(link.store_key()).seq; }

  CursorTracker cursors{repository, repository.cursors()};
  Link& link = connect_live(2);
};

TEST_F(CursorTrackerTest, StoresANewEpochAtOnceAndBatchesLaterAdvances) {
  receive(1);
  EXPECT_EQ(stored(), 1u);
  receive(2);
  EXPECT_EQ(stored(), 1u);
  EXPECT_TRUE(cursors.covers({{link.hello->epoch, 2}}));
  EXPECT_FALSE(cursors.covers({{link.hello->epoch, 3}}));
  ASSERT_EQ(cursors.wake_at(), now + PeerLimits::kStoreCursorsAfter);
  cursors.advance(*cursors.wake_at(), link);
  EXPECT_EQ(stored(), 2u);
}

TEST_F(CursorTrackerTest, StoresTheCursorWithAnAcknowledgedPushAndReloadsIt) {
  receive(1);
  link.outbox.acknowledge(2);
  receive(2);
  CursorTracker restarted(repository, repository.cursors());
  restarted.load();
  EXPECT_TRUE(restarted.covers({{link.hello->epoch, 2}}));
  restarted.reset(peers);
  EXPECT_FALSE(restarted.covers({{link.hello->epoch, 1}}));
  EXPECT_EQ(stored(), 0u);
}

}  // namespace
}  // namespace gossip
