#include "gossip/cluster/bulletin_board.h"

#include <gtest/gtest.h>

#include "gossip/protocol/wire.h"
#include "tests/gossip/peer/sparse_mesh.h"

namespace gossip {
namespace {

struct BulletinMesh : test::SparseMesh {
  explicit BulletinMesh(std::size_t nodes, std::uint64_t seed = 1) : SparseMesh(nodes, seed, 4) {
    EXPECT_TRUE(settle());
  }

  void publish(std::size_t node, const std::string& body, std::uint64_t version = 1) {
    act(node, [&](Peer& peer) { peer.bulletins().publish(version, body); });
  }

  std::size_t holders(std::size_t author, const std::string& body) {
    const MemberId id = member_of(public_key_of(config(author).identity));
    std::size_t count = 0;
    for (std::size_t node = 0; node < size(); ++node) {
      const Bulletin* held = peer(node).bulletins().find(id);
      if (held != nullptr && held->body == body) ++count;
    }
    return count;
  }
};

TEST(Bulletins, HaveASizeLimit) {
  crdt::ReceivedNames names;
  BulletinStep step{BulletinStep::Kind::kDelivery, {{1}, 1, crdt::Bytes(Bulletin::kBytesMax, 'x')}};
  EXPECT_TRUE(read_frame(encode(step), names));
  step.bulletin.body += 'x';
  EXPECT_FALSE(read_frame(encode(step), names));
}

TEST(Bulletins, ReachEachPeerOfASparseClusterOnce) {
  BulletinMesh mesh(16);
  const std::string body(Bulletin::kBytesMax, 'x');
  const std::uint64_t before = mesh.bytes_sent();
  mesh.publish(3, body);
  mesh.deliver();
  EXPECT_EQ(mesh.holders(3, body), 16u);
  EXPECT_LT(mesh.bytes_sent() - before, 16 * body.size());
}

TEST(Bulletins, ReplaceThoseOfAProcessWhoseClockWasAhead) {
  BulletinMesh mesh(3);
  mesh.publish(0, "before", 1'000);
  mesh.deliver();
  mesh.restart(0);
  ASSERT_TRUE(mesh.settle());
  mesh.publish(0, "after", 5);
  mesh.deliver();
  EXPECT_EQ(mesh.holders(0, "after"), 3u);
}

TEST(Bulletins, ConvergeAfterCutsAndRestartsInMidDelivery) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    BulletinMesh mesh(4, seed);
    for (int round = 0; round < 4; ++round) {
      mesh.publish(0, std::to_string(round));
      for (auto left = mesh.rng().below(8); left > 0; --left) mesh.deliver_one();
      mesh.cut(0, 1 + mesh.rng().below(2));
      if (round == 1) mesh.restart(1 + mesh.rng().below(3));
    }
    mesh.pass(std::chrono::seconds(20));
    mesh.deliver();
    EXPECT_EQ(mesh.holders(0, "3"), 4u) << "seed " << seed;
  }
}

}  // namespace
}  // namespace gossip
