#include "crdt/repository/components/change_log.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <vector>

#include "crdt/repository/components/log_rebuilder.h"
#include "crdt/repository/keyspace.h"
#include "tests/crdt/repository/components/fixture.h"

namespace {

class ChangeLogTest : public tests::ComponentTest {
 protected:
  // The digest's hash in each row is the row's sequence number.
  void append(int rows) {
    for (int i = 0; i < rows; ++i) log.append(txn, {{}, {"k"}, {}, {0, 0, log.head() + 1}, {}});
  }

  std::vector<std::uint64_t> hashes_after(std::uint64_t after) {
    std::vector<std::uint64_t> hashes;
    EXPECT_TRUE(log.scan(txn, after, [&](std::uint64_t, const crdt::LogRow& row) {
      hashes.push_back(row.digest.hash);
      return true;
    }));
    return hashes;
  }

  crdt::CorruptionTracker corruption;
  crdt::ChangeLog log{corruption};
};

TEST_F(ChangeLogTest, ScansAgreeOnBothSidesOfTheCachedTail) {
  append(260);
  for (std::uint64_t after = 0; after < 8; ++after) {
    const std::vector<std::uint64_t> hashes = hashes_after(after);
    ASSERT_EQ(hashes.size(), 260 - after);
    EXPECT_EQ(hashes.front(), after + 1);
    EXPECT_EQ(hashes.back(), 260U);
  }
}

TEST_F(ChangeLogTest, AScanSeesAnOverwrittenRow) {
  append(2);
  log.overwrite(txn, 2, {{}, {}, {}, {0, 0, 9}, {}});
  EXPECT_THAT(hashes_after(0), testing::ElementsAre(1, 9));
}

TEST_F(ChangeLogTest, OpenFallsBackToTheDigestBeforeACorruptRow) {
  append(3);
  corrupt(crdt::keyspace::log(3));
  EXPECT_EQ(log.open(txn).hash, 2U);
  EXPECT_EQ(log.head(), 3U);
  EXPECT_THAT(corruption.log_rows(), testing::ElementsAre(3));
}

TEST_F(ChangeLogTest, ARebuiltRowNamesItsDocumentsAndUnloggedRecordsGetANewRow) {
  append(3);
  crdt::LogRebuilder rebuilder({2});
  rebuilder.add_document("changed in 2", 2);
  rebuilder.add_document("changed in 3", 3);
  rebuilder.add_log_row({{}, {}, {"c", "a"}, {}, {}});
  for (const char* key : {"a", "b", "c"}) rebuilder.add_record(key);
  EXPECT_THAT(rebuilder.write(txn, log, {}), testing::ElementsAre(2));
  EXPECT_THAT(log.read(txn, 2).value().documents, testing::ElementsAre("changed in 2"));
  EXPECT_THAT(log.read(txn, 4).value().records, testing::ElementsAre("b"));
}

}  // namespace
