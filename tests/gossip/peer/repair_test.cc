// Corrupt stored values must be detected, never used, and repaired from peers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>

#include "crdt/repository/keyspace.h"
#include "gossip/peer/peer.h"
#include "gossip/protocol/wire.h"
#include "tests/support/case_count.h"
#include "tests/support/gossip/mesh.h"

namespace {

using crdt::Bytes;
using test::Mesh;
using testing::Contains;
using testing::HasSubstr;
using namespace std::chrono_literals;

const Bytes kHeader = crdt::keyspace::document_header("k");

Bytes group(const std::string& name) { return crdt::keyspace::document_group("k", name); }

// Two nodes that both have document "k" with two groups.
class PeerRepair : public testing::Test {
 protected:
  PeerRepair() {
    EXPECT_TRUE(mesh.settle());
    mesh.write(0, "k", "t/1/text", "disk full");
    mesh.write(1, "k", "t/2/text", "db down");
    EXPECT_TRUE(mesh.settle());
  }

  void expect_both_hold_all() {
    for (const std::size_t node : {0, 1}) {
      EXPECT_EQ(mesh.read(node, "k", "t/1/text"), "disk full") << node;
      EXPECT_EQ(mesh.read(node, "k", "t/2/text"), "db down") << node;
    }
    EXPECT_EQ(mesh.document(0, "k"), mesh.document(1, "k"));
    EXPECT_TRUE(mesh.equal());
  }

  Mesh mesh{2, 30};
};

TEST_F(PeerRepair, RepairsACorruptGroupFromAPeer) {
  mesh.corrupt(0, group("t/1"));
  mesh.write(0, "other", "p", "v");
  mesh.pass(6min);  // Only the scrub reads the group.
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.repository(0).repairs().counts().repaired, 1u);
  EXPECT_EQ(mesh.repository(0).repairs().counts().lost, 0u);
  expect_both_hold_all();
}

TEST_F(PeerRepair, RepairsCorruptRowsFromTheCachedDocument) {
  const crdt::Document before = mesh.document(0, "k");
  mesh.cut(0, 1);
  mesh.flip_bit(0, group("t/1"));
  mesh.pass(6min);
  EXPECT_EQ(mesh.document(0, "k"), before);
  EXPECT_THAT(mesh.notices(), Contains(HasSubstr("repaired from memory")));
}

TEST_F(PeerRepair, RepairsALostHeaderWithoutReusingADot) {
  mesh.corrupt(0, kHeader);
  mesh.pass(6min);
  mesh.write(0, "k", "t/3/text", "since");
  ASSERT_TRUE(mesh.settle());
  expect_both_hold_all();
  EXPECT_EQ(mesh.read(1, "k", "t/3/text"), "since");
}

TEST_F(PeerRepair, KeepsUnreplicatedDataInIntactRows) {
  for (const Bytes& row : {kHeader, group("t/1")}) {
    mesh.cut(0, 1);
    mesh.write(0, "k", "t/9/text", "only here");
    mesh.corrupt(0, row);
    mesh.heal();
    mesh.pass(6min);
    ASSERT_TRUE(mesh.settle());
    EXPECT_EQ(mesh.read(1, "k", "t/9/text"), "only here");
    expect_both_hold_all();
  }
}

TEST_F(PeerRepair, ReportsUnreplicatedDataInACorruptRowAsLost) {
  mesh.cut(0, 1);
  mesh.write(0, "k", "t/9/text", "only here");
  mesh.corrupt(0, group("t/9"));
  mesh.heal();
  mesh.pass(6min);
  ASSERT_TRUE(mesh.settle());
  EXPECT_THAT(mesh.notices(), Contains(HasSubstr("unreplicated data in t/9 is lost")));
  EXPECT_EQ(mesh.read(0, "k", "t/9/text"), "");
  expect_both_hold_all();
}

TEST_F(PeerRepair, TwoPeersWithDifferentCorruptDocumentsRepairEachOther) {
  mesh.write(0, "j", "p", "v");
  ASSERT_TRUE(mesh.settle());
  mesh.corrupt(0, group("t/1"));
  mesh.corrupt(1, crdt::keyspace::document_header("j"));
  mesh.pass(6min);
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.read(1, "j", "p"), "v");
  expect_both_hold_all();
}

TEST_F(PeerRepair, TwoPeersWithOneCorruptDocumentCombineTheirIntactRows) {
  mesh.corrupt(0, group("t/1"));
  mesh.corrupt(1, group("t/2"));
  mesh.pass(6min);
  ASSERT_TRUE(mesh.settle());
  expect_both_hold_all();
}

TEST_F(PeerRepair, RepairsACorruptRecordOrReportsItLostIfNoPeerHasIt) {
  mesh.insert(1, crdt::Record{"t-shared", "all have it"});
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.insert(0, crdt::Record{"t-alone", "one has it"});
  mesh.corrupt(0, crdt::keyspace::record("t-shared"));
  mesh.corrupt(0, crdt::keyspace::record("t-alone"));
  mesh.heal();
  mesh.pass(6min);
  ASSERT_TRUE(mesh.settle());
  EXPECT_THAT(mesh.notices(), Contains(HasSubstr("record t-shared was repaired")));
  EXPECT_THAT(mesh.notices(), Contains(HasSubstr("record t-alone is lost")));
  expect_both_hold_all();
}

TEST_F(PeerRepair, RequestsManyCorruptDocumentsInSmallBatches) {
  constexpr int kDocuments = 40;
  for (int i = 0; i < kDocuments; ++i) mesh.write(0, "d" + std::to_string(i), "p", "v");
  ASSERT_TRUE(mesh.settle());
  std::size_t most = 0;
  mesh.tap([&](std::size_t, std::size_t, crdt::BytesView frame) {
    crdt::ReceivedNames names;
    const auto read = gossip::read_frame(frame, names);
    for (const gossip::Message& message : read ? read->messages : std::vector<gossip::Message>()) {
      const auto* want = std::get_if<gossip::Want>(&message);
      if (want != nullptr) most = std::max(most, want->documents.size());
    }
    return Bytes(frame);
  });
  mesh.alter(0, [&](crdt::Transaction& txn) {
    for (int i = 0; i < kDocuments; ++i) {
      const Bytes row = crdt::keyspace::document_group("d" + std::to_string(i), "p");
      Bytes value(*txn.get(row));
      value.back() = static_cast<char>(value.back() ^ 1);
      txn.put(row, value);
    }
  });
  mesh.pass(6min);
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.repository(0).repairs().counts().repaired, kDocuments);
  EXPECT_GT(most, 1u);
  EXPECT_LE(most, 16u);
  expect_both_hold_all();
}

TEST_F(PeerRepair, RewritesACorruptLogRowAndStillOffersItsDocument) {
  mesh.cut(0, 1);
  const std::uint64_t seq = mesh.write(0, "j", "p", "v");
  mesh.write(0, "other", "p", "v");
  mesh.corrupt(0, crdt::keyspace::log(seq));
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.read(1, "j", "p"), "v");
  EXPECT_EQ(mesh.read(1, "other", "p"), "v");
  EXPECT_TRUE(mesh.equal());  // Includes the records that the corrupt row listed.
}

TEST_F(PeerRepair, SurvivesCorruptionOfTheNewestLogRow) {
  mesh.cut(0, 1);
  mesh.corrupt(0, crdt::keyspace::log(mesh.write(0, "j", "p", "v")));
  mesh.write(0, "k", "p", "after");
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.read(1, "j", "p"), "v");
  EXPECT_EQ(mesh.read(1, "k", "p"), "after");
}

// While the document is corrupt, cursors move past changes that cannot be merged.
TEST_F(PeerRepair, KeepsChangesThatArrivedWhileTheDocumentWasCorrupt) {
  mesh.corrupt(0, group("t/1"));
  mesh.write(1, "k", "t/3/text", "meanwhile");
  mesh.pass(6min);
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.read(0, "k", "t/3/text"), "meanwhile");
  expect_both_hold_all();
}

TEST(PeerRepairOfThree, DoesNotRepairFromAStalePeer) {
  Mesh mesh(3, 31);
  ASSERT_TRUE(mesh.settle());
  mesh.write(0, "k", "t/1/text", "first");
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.cut(1, 2);
  mesh.write(2, "k", "t/1/text", "second");
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 2);
  mesh.corrupt(0, group("t/1"));
  mesh.heal(0, 1);
  mesh.pass(6min);
  EXPECT_EQ(mesh.repository(0).repairs().unreadable_documents(),
            1u);  // The stale value is not served.
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  for (const std::size_t node : {0, 1, 2}) EXPECT_EQ(mesh.read(node, "k", "t/1/text"), "second");
  EXPECT_TRUE(mesh.equal());
}

// Only the lost header recorded the third peer's removal, but the cursor for that peer already
// covers it.
TEST(PeerRepairOfThree, RequestsTheDocumentFromEveryPeerAfterALostHeader) {
  Mesh mesh(3, 32);
  ASSERT_TRUE(mesh.settle());
  mesh.write(0, "k", "t/1/text", "first");
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.cut(1, 2);
  mesh.remove(2, "k", "t/1/text");
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 2);
  mesh.corrupt(0, kHeader);
  mesh.heal(0, 1);
  mesh.pass(6min);
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  for (const std::size_t node : {0, 1, 2}) EXPECT_EQ(mesh.read(node, "k", "t/1/text"), "");
  EXPECT_TRUE(mesh.equal());
}

// Corrupts random rows outside the log on random peers, between writes, cuts and restarts. All
// stores must end intact and equal.
TEST(PeerRepairOfThree, RandomSchedulesWithCorruptionConvergeAndAreRepaired) {
  for (std::uint64_t seed = 3'000; seed < 3'000 + tests::case_count(5u, 40u); ++seed) {
    Mesh mesh(3, seed);
    for (int step = 0; step < 100; ++step) {
      const std::uint64_t roll = mesh.rng().below(100);
      const std::size_t node = mesh.rng().below(3);
      if (roll < 30) {
        mesh.write(node, "k" + std::to_string(mesh.rng().below(3)),
                   "t/" + std::to_string(mesh.rng().below(3)) + "/p", std::to_string(step));
      } else if (roll < 75) {
        mesh.deliver_one();
      } else if (roll < 85) {
        mesh.pass_time();
      } else if (roll < 89) {
        mesh.cut(node, (node + 1) % 3);
      } else if (roll < 94) {
        mesh.heal();
      } else if (roll < 96) {
        mesh.restart(node);
      } else {
        mesh.corrupt_random_row(node);
      }
    }
    mesh.heal();
    mesh.pass(11min);  // Two scrubs: repairs create rows that the first one has already passed.
    ASSERT_TRUE(mesh.settle(120)) << "seed " << seed;
    ASSERT_TRUE(mesh.equal()) << "seed " << seed;
    for (const std::string key : {"k0", "k1", "k2"}) {
      ASSERT_EQ(mesh.document(0, key), mesh.document(1, key)) << "seed " << seed;
      ASSERT_EQ(mesh.document(0, key), mesh.document(2, key)) << "seed " << seed;
    }
    ASSERT_EQ(mesh.violations(), 0U) << "seed " << seed;
  }
}

}  // namespace
