// The periodic anti-entropy check. It must be cheap for equal stores, and must find differences
// that cursors do not reveal.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>

#include "crdt/base/checksum.h"
#include "crdt/codec/codec.h"
#include "crdt/repository/keyspace.h"
#include "gossip/peer/peer.h"
#include "tests/support/gossip/mesh.h"

namespace {

using crdt::Bytes;
using test::Mesh;
using namespace std::chrono_literals;

// Covers the first scrub on both sides and the check that it starts.
constexpr auto kFirstScrub = 8min;

class PeerAntiEntropy : public testing::Test {
 protected:
  PeerAntiEntropy() {
    EXPECT_TRUE(mesh.settle());
    for (int i = 0; i < 200; ++i) mesh.write(i % 2, "k" + std::to_string(i), "t/1/text", "v");
    EXPECT_TRUE(mesh.settle());
  }

  const gossip::AntiEntropyChecker::Counts& counts(std::size_t node) {
    return mesh.peer(node).anti_entropy_checker().counts();
  }

  std::uint64_t compare_bytes() {
    return mesh.peer(0).compare_bytes() + mesh.peer(1).compare_bytes();
  }

  static void lose(crdt::Transaction& txn, const std::string& key) {
    txn.erase(crdt::keyspace::document_header(key));
    txn.erase(crdt::keyspace::document_group(key, "t/1"));
  }

  Mesh mesh{2, 40};
};

TEST_F(PeerAntiEntropy, StoresInSyncAreComparedInSixtyFourBytes) {
  mesh.pass(kFirstScrub);
  EXPECT_EQ(counts(0).same, 1u);
  EXPECT_EQ(counts(1).same, 1u);
  EXPECT_LE(compare_bytes(), 64u);
}

TEST_F(PeerAntiEntropy, FindsAndFetchesSilentlyLostData) {
  mesh.alter(1, [](crdt::Transaction& txn) {
    for (const char* key : {"k3", "k4", "k77"}) lose(txn, key);
    txn.erase(crdt::keyspace::record("t7"));
  });
  mesh.alter(0, [](crdt::Transaction& txn) {
    lose(txn, "k100");
    txn.erase(crdt::keyspace::record("t9"));
  });
  ASSERT_TRUE(mesh.settle());
  mesh.pass(kFirstScrub);
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.read(1, "k77", "t/1/text"), "v");
  EXPECT_EQ(mesh.read(0, "k100", "t/1/text"), "v");
  mesh.pass(1h);
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(counts(0).differed, 1u);
  EXPECT_EQ(counts(0).same, 1u);
}

// Both sides lose scattered records without any change to their cursors.
TEST(PeerLargeAntiEntropy, FindsAHundredDifferencesInUnderSixKilobytes) {
  Mesh mesh(2, 41);
  ASSERT_TRUE(mesh.settle());
  for (int batch = 0; batch < 10; ++batch) {
    std::vector<crdt::Record> records;
    for (int i = 0; i < 1'000; ++i) {
      records.push_back({"x" + std::to_string(1'000 * batch + i), "value"});
    }
    mesh.insert(0, records);
  }
  ASSERT_TRUE(mesh.settle());
  for (const std::size_t node : {0, 1}) {
    mesh.alter(node, [&](crdt::Transaction& txn) {
      for (std::size_t i = node; i < 100; i += 2) {
        txn.erase(crdt::keyspace::record("x" + std::to_string(97 * i)));
      }
    });
  }
  ASSERT_TRUE(mesh.settle());
  mesh.pass(kFirstScrub);
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(mesh.digest(0).records, 10'000u);
  EXPECT_LT(mesh.peer(0).compare_bytes() + mesh.peer(1).compare_bytes(), 6'000u);
}

TEST_F(PeerAntiEntropy, FallsBackToAFullScanIfTooMuchDiffers) {
  for (int batch = 0; batch < 6; ++batch) {
    std::vector<crdt::Record> records;
    for (int i = 0; i < 1'000; ++i) {
      records.push_back({"x" + std::to_string(1'000 * batch + i), "value"});
    }
    mesh.insert(0, records);
  }
  ASSERT_TRUE(mesh.settle());
  mesh.alter(1, [&](crdt::Transaction& txn) {
    for (int i = 0; i < 6'000; ++i) txn.erase(crdt::keyspace::record("x" + std::to_string(i)));
  });
  ASSERT_TRUE(mesh.settle());
  mesh.pass(kFirstScrub);
  ASSERT_TRUE(mesh.settle());
  // Each side also starts a new epoch, because peers do not offer data back to the epoch that it
  // came from.
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(counts(0).differed, 0u);
}

// Both peers write continuously. Changes in flight appear as differences, but must not be merged as
// diverged states.
TEST_F(PeerAntiEntropy, ConcurrentWritesAreNotMistakenForLoss) {
  mesh.pass(kFirstScrub);
  for (int i = 0; i < 300; ++i) {
    mesh.write(i % 2, "k" + std::to_string(i % 7), "t/1/text", std::to_string(i));
    mesh.deliver_one();
    mesh.pass(15s);
  }
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(mesh.peer(0).documents_united() + mesh.peer(1).documents_united(), 0u);
  EXPECT_GE(counts(0).same, 1u);
}

TEST_F(PeerAntiEntropy, TwoStatesWithOneVersionVectorConvergeToTheirUnion) {
  const Bytes row = crdt::keyspace::document_group("k5", "t/1");
  mesh.alter(1, [&](crdt::Transaction& txn) {
    const Bytes stored(txn.get(row).value());
    auto leaves = crdt::decode_leaves(*crdt::verify_checksum(stored));
    ASSERT_TRUE(leaves);
    leaves->front().value = "another";
    leaves->front().origin.request.low += 1'000;
    txn.put(row, crdt::with_checksum(crdt::encode_leaves(*leaves)));
  });
  ASSERT_TRUE(mesh.settle());
  ASSERT_EQ(mesh.document(0, "k5").version(), mesh.document(1, "k5").version());
  ASSERT_FALSE(mesh.document(0, "k5") == mesh.document(1, "k5"));
  mesh.pass(kFirstScrub);
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.document(0, "k5"), mesh.document(1, "k5"));
  EXPECT_EQ(mesh.document(0, "k5").at("t/1/text").size(), 2u);  // Both values survive.
  EXPECT_EQ(mesh.peer(0).documents_united() + mesh.peer(1).documents_united(), 1u);
  EXPECT_TRUE(mesh.equal());
}

// The rolled-back peer reuses dots, which it cannot detect locally, and cursors still cover the
// rows that it lost.
TEST_F(PeerAntiEntropy, RepairsAVmRollbackWithoutLosingWrites) {
  const node::MemoryStore before = mesh.snapshot(0);
  mesh.write(0, "k5", "t/1/text", "gone");
  mesh.write(0, "k5", "t/1/text", "gone, too");
  mesh.write(0, "k6", "t/1/text", "gone as well");
  ASSERT_TRUE(mesh.settle());
  mesh.roll_back_vm(0, before);
  mesh.write(0, "k5", "t/2/text", "since");  // Reuses the dot of a lost write.
  mesh.write(0, "k6", "t/2/text", "since");
  ASSERT_TRUE(mesh.settle());
  mesh.pass(3h);
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  for (const std::size_t node : {0, 1}) {
    EXPECT_EQ(mesh.read(node, "k5", "t/1/text"), "gone, too") << node;
    EXPECT_EQ(mesh.read(node, "k5", "t/2/text"), "since") << node;
    EXPECT_EQ(mesh.read(node, "k6", "t/1/text"), "gone as well") << node;
    EXPECT_EQ(mesh.read(node, "k6", "t/2/text"), "since") << node;
  }
}

// A later write by another peer depends on the lost writes and restores them. It must not break the
// link repeatedly.
TEST_F(PeerAntiEntropy, ARolledBackVmStaysLinkedWhileOthersKeepWriting) {
  const node::MemoryStore before = mesh.snapshot(0);
  mesh.write(0, "k5", "t/1/text", "gone");
  mesh.write(0, "k5", "t/1/text", "gone, too");
  ASSERT_TRUE(mesh.settle());
  mesh.roll_back_vm(0, before);
  mesh.write(1, "k5", "t/3/text", "by another");
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.read(0, "k5", "t/1/text"), "gone, too");
  EXPECT_EQ(mesh.read(0, "k5", "t/3/text"), "by another");
  mesh.write(0, "k5", "t/4/text", "after");
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
}

// The rolled-back peer writes more than it lost. Its version vector then covers the lost dots,
// which identify different changes on the other peer.
TEST_F(PeerAntiEntropy, WritesAfterAVmRollbackDoNotMaskTheLostOnes) {
  const node::MemoryStore before = mesh.snapshot(0);
  mesh.write(0, "k5", "t/1/text", "gone");
  mesh.write(0, "k6", "t/1/text", "gone as well");
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.roll_back_vm(0, before);
  for (int i = 2; i < 6; ++i) {
    for (const char* key : {"k5", "k6", "k7"}) {
      mesh.write(0, key, "t/" + std::to_string(i) + "/text", "since");
    }
  }
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_TRUE(mesh.catching_up(0).empty());
  EXPECT_EQ(mesh.peer(0).documents_united() + mesh.peer(1).documents_united(), 0u);
  for (const std::size_t node : {0, 1}) {
    EXPECT_EQ(mesh.read(node, "k5", "t/1/text"), "gone") << node;
    EXPECT_EQ(mesh.read(node, "k6", "t/1/text"), "gone as well") << node;
    for (const char* key : {"k5", "k6", "k7"}) {
      EXPECT_EQ(mesh.read(node, key, "t/2/text"), "since") << node << key;
      EXPECT_EQ(mesh.read(node, key, "t/5/text"), "since") << node << key;
    }
  }
}

// A link can fail after a push is stored but before it is acknowledged. That is not a fork.
TEST_F(PeerAntiEntropy, ALostAcknowledgementDoesNotStartANewEpoch) {
  mesh.write(0, "k5", "t/1/text", "pushed");
  const crdt::ReplicaId epoch = mesh.repository(0).epoch();
  while (mesh.read(1, "k5", "t/1/text") != "pushed") ASSERT_TRUE(mesh.deliver_one());
  mesh.cut(0, 1);
  mesh.write(0, "k5", "t/1/text", "alone");
  mesh.pass(10s);
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(mesh.repository(0).epoch(), epoch);
  EXPECT_EQ(mesh.read(1, "k5", "t/1/text"), "alone");
}

}  // namespace
