#include "crdt/repository/components/scrubber.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <vector>

#include "crdt/base/checksum.h"
#include "crdt/repository/keyspace.h"
#include "tests/crdt/repository/components/fixture.h"

namespace {

// Log row 1 is stale, row 2 last changed the document "k", and row 3 added the record "r".
class ScrubberTest : public tests::ComponentTest {
 protected:
  ScrubberTest() {
    corruption.begin_epoch(txn, tests::kOwnEpoch);
    crdt::replace_document(txn, "k", tests::document_with(2), 2);
    txn.put(crdt::keyspace::record("r"), crdt::with_checksum("v"));
    log.append(txn, {{}, {"k"}, {}, {}, {}});
    log.append(txn, {{}, {"k"}, {}, {}, {}});
    log.append(txn, {{}, {}, {"r"}, {}, {}});
  }

  // Returns the keys of the intact items.
  std::vector<crdt::Bytes> scrub() {
    std::vector<crdt::Bytes> keys;
    const auto collect = [&](const crdt::DigestItem& item) { keys.emplace_back(item.key); };
    while (!scrubber.step(txn, 1, collect)) {
    }
    return keys;
  }

  crdt::CorruptionTracker corruption;
  crdt::DigestTracker digest;
  crdt::RecordExpiry expiry{{}};
  crdt::ChangeLog log{corruption};
  crdt::DocumentStore documents{corruption, digest, {}};
  crdt::Scrubber scrubber{corruption, digest, expiry, log, documents};
};

TEST_F(ScrubberTest, APassRecountsTheDigestAndPurgesStaleLogRows) {
  EXPECT_THAT(scrub(), testing::ElementsAre("k", "r"));
  const crdt::StoreDigest expected{
      1, 1, crdt::document_hash("k", tests::document_with(2)) + crdt::record_hash("r", "v")};
  EXPECT_EQ(digest.digest(), expected);
  EXPECT_EQ(log.read(txn, 3).value().digest, expected);
  EXPECT_FALSE(log.read(txn, 1));
  EXPECT_TRUE(log.read(txn, 2));
  EXPECT_FALSE(scrubber.due());
}

TEST_F(ScrubberTest, ReportsCorruptItemsAndLeavesTheDigestUncounted) {
  corrupt(crdt::keyspace::document_group("k", "t/0"));
  corrupt(crdt::keyspace::record("r"));
  EXPECT_THAT(scrub(), testing::IsEmpty());
  EXPECT_TRUE(corruption.is_unreadable("k"));
  EXPECT_TRUE(corruption.records().contains("r"));
  EXPECT_FALSE(digest.counted());
}

TEST_F(ScrubberTest, TheSecondPassRebuildsACorruptLogRow) {
  corrupt(crdt::keyspace::log(2));
  scrub();
  EXPECT_TRUE(scrubber.due());
  scrub();
  EXPECT_FALSE(scrubber.due());
  EXPECT_THAT(log.read(txn, 2).value().documents, testing::ElementsAre("k"));
  EXPECT_TRUE(digest.counted());
}

TEST_F(ScrubberTest, RestartVisitsEverythingAgain) {
  ASSERT_FALSE(scrubber.step(txn, 1, {}));
  scrubber.restart();
  EXPECT_THAT(scrub(), testing::ElementsAre("k", "r"));
  EXPECT_EQ(digest.digest().documents, 1U);
}

}  // namespace
