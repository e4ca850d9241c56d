// The cost of synchronizing two peers without cursors: when one store is empty, when both are
// equal, and when they differ slightly.
#include <gtest/gtest.h>

#include "crdt/repository/keyspace.h"
#include "gossip/protocol/wire.h"
#include "tests/support/gossip/mesh.h"

namespace {

using crdt::Bytes;
using crdt::BytesView;
using test::Mesh;

constexpr int kDocuments = 300;

class PeerInitialSync : public testing::Test {
 protected:
  PeerInitialSync() {
    mesh.tap([this](std::size_t from, std::size_t, BytesView frame) {
      crdt::ReceivedNames names;
      if (const auto read = gossip::read_frame(frame, names)) {
        for (const gossip::Message& message : read->messages) {
          const auto* offer = std::get_if<gossip::Offer>(&message);
          if (offer != nullptr)
            offered_keys[from] += offer->documents.size() + offer->records.size();
          sent += std::holds_alternative<gossip::FragmentPart>(message) ? 1 : 0;
        }
      }
      return Bytes(frame);
    });
    mesh.cut(0, 1);
    for (int i = 0; i < kDocuments; ++i) mesh.write(0, "k" + std::to_string(i), "p", "v");
    for (int i = 0; i < kDocuments; ++i) mesh.insert(0, {"t" + std::to_string(i), "v"});
    mesh.heal();
  }

  // Restarts both peers without their cursors.
  void restart_without_cursors() {
    offered_keys.clear();
    for (const std::size_t node : {0, 1}) mesh.erase_cursors(node);
  }

  Mesh mesh{2, 1};
  std::map<std::size_t, std::size_t> offered_keys;  // Keys in offers, by sender.
  std::size_t sent = 0;                             // Fragment parts. Each document fits in one.
};

TEST_F(PeerInitialSync, ANewPeerDoesNotOfferDataBackToItsSource) {
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_GE(offered_keys[0], 2u * kDocuments);
  EXPECT_EQ(offered_keys[1], 0u);
}

TEST_F(PeerInitialSync, AnInterruptedSyncDoesNotResendDocuments) {
  const auto held = [&] { return mesh.repository(1).digest().documents; };
  while (held() < kDocuments / 2) {
    if (!mesh.deliver_one()) mesh.pass_time();
  }
  mesh.cut(0, 1);
  const std::size_t lacking = kDocuments - held();
  ASSERT_GT(lacking, 0u);
  sent = 0;
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(sent, lacking);
}

TEST_F(PeerInitialSync, EqualStoresOfferNoKeysEvenWithoutCursors) {
  ASSERT_TRUE(mesh.settle());
  restart_without_cursors();
  const std::uint64_t before = mesh.bytes_sent();
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(offered_keys[0] + offered_keys[1], 0u);
  EXPECT_LE(mesh.bytes_sent() - before, 2'000u);  // Mostly the handshake.
  // Later changes still replicate.
  mesh.write(0, "k7", "p", "w");
  mesh.write(1, "k8", "p", "w");
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(mesh.read(1, "k7", "p"), "w");
  EXPECT_EQ(mesh.read(0, "k8", "p"), "w");
}

TEST_F(PeerInitialSync, OneDifferenceIsFoundByOfferingAllKeys) {
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.write(1, "k7", "p", "w");
  restart_without_cursors();
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_GE(offered_keys[0] + offered_keys[1], 2u * kDocuments);
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(mesh.read(0, "k7", "p"), "w");
}

// After a repair, the digest is unknown until a scrub has recomputed it. Until then, even across
// restarts, the peer must not claim that two stores are equal.
TEST_F(PeerInitialSync, AnUncertainDigestDoesNotSkipTheScan) {
  ASSERT_TRUE(mesh.settle());
  mesh.alter(0, [](crdt::Transaction& txn) { txn.put(crdt::keyspace::digest_invalid(), {}); });
  EXPECT_FALSE(mesh.repository(0).digest_known());
  restart_without_cursors();
  EXPECT_FALSE(mesh.repository(0).digest_known());
  ASSERT_TRUE(mesh.settle());
  EXPECT_GE(offered_keys[0] + offered_keys[1], 2u * kDocuments);
  EXPECT_TRUE(mesh.equal());
  mesh.pass(std::chrono::minutes(6));  // Waits for the first scrub.
  EXPECT_TRUE(mesh.repository(0).digest_known());
}

}  // namespace
