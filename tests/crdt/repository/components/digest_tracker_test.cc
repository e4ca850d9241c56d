#include "crdt/repository/components/digest_tracker.h"

#include <gtest/gtest.h>

#include "crdt/repository/keyspace.h"
#include "tests/crdt/repository/components/fixture.h"

namespace {

class DigestTrackerTest : public tests::ComponentTest {
 protected:
  crdt::DigestTracker digest;
};

TEST_F(DigestTrackerTest, ARecountIncludesWritesBehindItsPositionExactlyOnce) {
  digest.begin_recount();
  digest.count({"b", nullptr, 1});
  digest.advance_recount(crdt::keyspace::record("c"));
  digest.update(crdt::keyspace::record("a"), std::nullopt, 10);
  digest.update(crdt::keyspace::record("d"), std::nullopt, 100);
  digest.count({"d", nullptr, 100});
  EXPECT_TRUE(digest.finish_recount(txn, true));
  EXPECT_EQ(digest.digest(), (crdt::StoreDigest{0, 3, 111}));
  crdt::DigestParts parts{};
  parts.at(crdt::digest_part_of("b")) += 1;
  parts.at(crdt::digest_part_of("a")) += 10;
  parts.at(crdt::digest_part_of("d")) += 100;
  EXPECT_EQ(digest.parts(), parts);
}

TEST_F(DigestTrackerTest, AnInvalidationSurvivesARestartUntilARecount) {
  digest.invalidate(txn);
  crdt::DigestTracker restarted;
  restarted.open(txn);
  EXPECT_FALSE(restarted.valid());
  EXPECT_TRUE(restarted.recount_due());
  restarted.begin_recount();
  restarted.finish_recount(txn, true);
  EXPECT_TRUE(restarted.valid());
  EXPECT_TRUE(store.contents().empty());
}

TEST_F(DigestTrackerTest, AnInvalidationDuringARecountRequiresAnother) {
  digest.begin_recount();
  digest.invalidate(txn);
  digest.finish_recount(txn, true);
  EXPECT_FALSE(digest.valid());
  EXPECT_TRUE(digest.recount_due());
}

TEST_F(DigestTrackerTest, AnIncompleteRecountKeepsTheDigest) {
  digest.restore({1, 2, 3});
  digest.begin_recount();
  EXPECT_FALSE(digest.finish_recount(txn, false));
  EXPECT_EQ(digest.digest(), (crdt::StoreDigest{1, 2, 3}));
  EXPECT_FALSE(digest.counted());
}

}  // namespace
