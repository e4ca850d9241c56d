#include "gossip/cluster/topology.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "gossip/swim/overlay.h"
#include "tests/support/gossip/component_rig.h"

namespace gossip {
namespace {

using testing::IsEmpty;
using testing::SizeIs;

struct TopologyTest : testing::Test, test::ComponentRig {
  TopologyTest() {
    for (std::uint8_t n = 2; n <= 32; ++n) add_peer(n);
  }
};

TEST_F(TopologyTest, BecomesSparseAboveTheMeshLimitAndReturns) {
  EXPECT_FALSE(topology.update().mode_changed);
  EXPECT_THAT(peers.neighbors(), SizeIs(31));

  add_peer(33);
  const Topology::Change grown = topology.update();
  EXPECT_TRUE(grown.mode_changed && topology.sparse());
  EXPECT_LE(peers.neighbors().size(), 2 * Overlay::kRings);
  EXPECT_EQ(grown.dropped.size() + peers.neighbors().size(), 32u);
  ASSERT_FALSE(topology.branches().empty());
  for (const PublicKey& key : topology.branches()) EXPECT_TRUE(peers.find(key)->neighbor);

  peers.remove(key_of(33));
  EXPECT_TRUE(topology.update().mode_changed);
  EXPECT_THAT(peers.neighbors(), SizeIs(31));
  EXPECT_THAT(topology.branches(), IsEmpty());
}

TEST_F(TopologyTest, KeepsDeadNeighborsAndAddsLiveOnes) {
  add_peer(33);
  ASSERT_TRUE(topology.update().mode_changed);
  for (const RemotePeer* peer : peers.neighbors()) peers.set_dead(peer->key(), true);
  const Topology::Change change = topology.update();
  EXPECT_THAT(change.dropped, IsEmpty());
  EXPECT_FALSE(change.added.empty());
  for (const PublicKey& key : topology.branches()) EXPECT_FALSE(peers.find(key)->dead);
}

}  // namespace
}  // namespace gossip
