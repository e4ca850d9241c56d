#include "crdt/repository/components/record_store.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <vector>

#include "crdt/repository/keyspace.h"
#include "tests/crdt/repository/components/fixture.h"

namespace {

class RecordStoreTest : public tests::ComponentTest {
 protected:
  RecordStoreTest() { corruption.begin_epoch(txn, tests::kOwnEpoch); }

  // A record's time is the length of its value, in seconds.
  static std::optional<crdt::RecordOrigin> origin_of(crdt::BytesView /*key*/,
                                                     crdt::BytesView value) {
    return crdt::RecordOrigin{crdt::WallTime(std::chrono::seconds(value.size())), 0};
  }

  std::vector<crdt::Bytes> inserted;
  crdt::CorruptionTracker corruption;
  crdt::DigestTracker digest;
  crdt::RecordExpiry expiry{origin_of};
  crdt::RecordStore records{corruption, digest, expiry,
                            [this](const crdt::Record& record) { inserted.push_back(record.key); }};
};

TEST_F(RecordStoreTest, TheGreaterValueWinsAndAKeyIsAnnouncedOnce) {
  EXPECT_TRUE(records.insert(txn, {"k", "b"}));
  EXPECT_FALSE(records.insert(txn, {"k", "b"}));
  EXPECT_FALSE(records.insert(txn, {"k", "a"}));
  EXPECT_TRUE(records.insert(txn, {"k", "c"}));
  EXPECT_EQ(records.get(txn, "k").value(), "c");
  EXPECT_THAT(inserted, testing::ElementsAre("k"));
  EXPECT_EQ(digest.digest(), (crdt::StoreDigest{0, 1, crdt::record_hash("k", "c")}));
}

TEST_F(RecordStoreTest, AScanSkipsACorruptRecordUntilACopyReplacesIt) {
  for (const char* key : {"a1", "a2", "a3", "b1"}) records.insert(txn, {key, "v"});
  corrupt(crdt::keyspace::record("a2"));
  std::vector<crdt::Bytes> seen;
  EXPECT_FALSE(records.scan(txn, "a", "", [&](crdt::BytesView key, crdt::BytesView) {
    seen.emplace_back(key);
    return true;
  }));
  EXPECT_THAT(seen, testing::ElementsAre("a1", "a3"));
  EXPECT_TRUE(corruption.records().contains("a2"));
  EXPECT_TRUE(records.insert(txn, {"a2", "v"}));
  EXPECT_TRUE(corruption.records().empty());
  EXPECT_FALSE(digest.valid());
}

TEST_F(RecordStoreTest, AnExpiredRecordIsAbsentBeforeItsRowIsPurged) {
  records.insert(txn, {"old", "1"});
  records.insert(txn, {"new", "123"});
  const crdt::Document cutoff = [] {
    crdt::Document document;
    document.apply(tests::delta_writing(document, "before", "2"));
    return document;
  }();
  EXPECT_FALSE(expiry.follow("another/document", cutoff));
  ASSERT_TRUE(expiry.follow(std::string(crdt::kCutoffKey), cutoff));
  EXPECT_TRUE(txn.get(crdt::keyspace::record("old")));
  EXPECT_EQ(records.get(txn, "old").value(), std::nullopt);
  EXPECT_EQ(records.get(txn, "new").value(), "123");
  EXPECT_FALSE(records.insert(txn, {"late", "1"}));
}

TEST_F(RecordStoreTest, RenamingMovesTheHashButNotTheCount) {
  records.insert(txn, {"from", "v"});
  EXPECT_TRUE(records.rename(txn, "from", "to"));
  EXPECT_FALSE(records.rename(txn, "from", "elsewhere"));
  EXPECT_EQ(digest.digest(), (crdt::StoreDigest{0, 1, crdt::record_hash("to", "v")}));
}

}  // namespace
