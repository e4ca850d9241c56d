#include "crdt/repository/components/repairer.h"

#include <gtest/gtest.h>

#include <set>

#include "crdt/repository/document_rows.h"
#include "crdt/repository/keyspace.h"
#include "tests/crdt/repository/components/fixture.h"

namespace {

// The document "k" has three leaves, and the row of the second is corrupt.
class RepairerTest : public tests::ComponentTest {
 protected:
  RepairerTest() {
    begin_epoch(tests::kOwnEpoch);
    crdt::replace_document(txn, "k", tests::document_with(3), 1);
    corrupt(crdt::keyspace::document_group("k", "t/1"));
    corruption.report_document(txn, "k");
  }

  void begin_epoch(crdt::ReplicaId epoch) {
    epochs.begin(txn, epoch, log.head());
    corruption.begin_epoch(txn, epoch);
  }

  void answer(const crdt::Bytes& peer, int leaves) {
    const crdt::Fragment copy = tests::document_with(leaves).fragment({});
    repairer.receive_document(txn, "k", peer, peers, &copy);
  }

  const std::set<crdt::Bytes> peers{"a", "b"};
  crdt::CorruptionTracker corruption;
  crdt::DigestTracker digest;
  crdt::RecordExpiry expiry{{}};
  crdt::ChangeLog log{corruption};
  crdt::EpochTable epochs;
  crdt::DocumentStore documents{corruption, digest, {}};
  crdt::Repairer repairer{corruption, digest, expiry, log, epochs, documents};
};

TEST_F(RepairerTest, ACompleteCopyRepairsAtOnceButEveryPeerIsStillAsked) {
  answer("a", 3);
  EXPECT_EQ(crdt::read_document(txn, "k").value().document, tests::document_with(3));
  EXPECT_FALSE(corruption.is_unreadable("k"));
  EXPECT_TRUE(corruption.documents().contains("k"));
  answer("b", 1);
  EXPECT_TRUE(corruption.documents().empty());
  EXPECT_EQ(log.head(), 1U);
  EXPECT_FALSE(epochs.new_requested());
}

TEST_F(RepairerTest, WithoutACompleteCopyIntactLeavesGetDotsOfTheNextEpoch) {
  answer("a", 1);
  EXPECT_FALSE(epochs.new_requested());
  answer("b", 1);
  EXPECT_TRUE(epochs.new_requested());
  EXPECT_TRUE(corruption.is_unreadable("k"));
  begin_epoch(tests::kOtherEpoch);
  answer("a", 1);
  answer("b", 1);
  const crdt::Document repaired = crdt::read_document(txn, "k").value().document;
  EXPECT_EQ(repaired.version().of(tests::kOwnEpoch), 1U);
  EXPECT_TRUE(repaired.at("t/1/text").empty());
  ASSERT_EQ(repaired.at("t/2/text").size(), 1U);
  EXPECT_EQ(repaired.at("t/2/text").front().dot, (crdt::Dot{tests::kOtherEpoch, 1}));
  EXPECT_EQ(corruption.counts().lost, 1U);
}

TEST_F(RepairerTest, ARecordIsGivenUpWhenTheLastPeerThatCouldHaveItLeaves) {
  txn.put(crdt::keyspace::record("r"), "corrupt");
  corruption.report_record("r");
  repairer.receive_record_miss(txn, "r", "a", peers);
  EXPECT_TRUE(txn.get(crdt::keyspace::record("r")));
  repairer.reconsider(txn, {"a"});
  EXPECT_FALSE(txn.get(crdt::keyspace::record("r")));
  EXPECT_EQ(corruption.counts().lost, 1U);
}

}  // namespace
