#include "crdt/repository/components/scrubber.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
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

TEST_F(ScrubberTest, ADocumentThatOnlyAnotherPeerWritesKeepsOneRowThatNamesIt) {
  for (std::uint64_t push = 1; push <= 3; ++push) log.append(txn, {{{7}, push}, {"k"}, {}, {}, {}});
  crdt::replace_document(txn, "k", tests::document_with(2), 6);
  scrub();
  for (const std::uint64_t seq : {1, 2, 4, 5}) EXPECT_FALSE(log.read(txn, seq)) << seq;
  EXPECT_EQ(log.read(txn, 6).value().source, crdt::Cursor());
}

TEST_F(ScrubberTest, EmptiedDocumentsKeepTheirVersionsAndShareRows) {
  const crdt::Document emptied(tests::document_with(2).version(), {}, {});
  for (int i = 0; i < 100; ++i) {
    const std::string key = 'e' + std::to_string(i);
    crdt::replace_document(txn, key, emptied, log.append(txn, {{{7}, 0}, {key}, {}, {}, {}}));
  }
  ASSERT_TRUE(documents.load(txn, "e0"));
  ASSERT_TRUE(scrubber.step(txn, 1000, {}));
  std::set<std::uint64_t> rows;
  for (std::uint64_t i = 0; i < 100; ++i) {
    const std::string key = 'e' + std::to_string(i);
    const std::uint64_t seq = *rows.insert(documents.last_seq(txn, key).value()).first;
    EXPECT_GE(seq, i + 4);
    EXPECT_THAT(log.read(txn, seq).value().documents, testing::Contains(key));
    EXPECT_EQ(documents.version(txn, key).value(), emptied.version());
  }
  EXPECT_THAT(rows, testing::ElementsAre(67, 102, 103));
  EXPECT_EQ(documents.last_seq(txn, "k").value(), 2U);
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
