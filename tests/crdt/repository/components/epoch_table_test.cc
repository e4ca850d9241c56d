#include "crdt/repository/components/epoch_table.h"

#include <gtest/gtest.h>

#include "crdt/repository/components/cursors.h"
#include "crdt/repository/keyspace.h"
#include "tests/crdt/repository/components/fixture.h"

namespace {

class EpochTableTest : public tests::ComponentTest {
 protected:
  crdt::EpochTable epochs;
};

TEST_F(EpochTableTest, ACursorEndsWithItsEpoch) {
  epochs.begin(txn, {9}, 0);
  epochs.begin(txn, {8}, 5);  // Writes nothing.
  epochs.begin(txn, {7}, 5);
  EXPECT_EQ(epochs.usable(txn, {{9}, 3}, 20), 3U);
  EXPECT_EQ(epochs.usable(txn, {{9}, 99}, 20), 5U);
  EXPECT_EQ(epochs.usable(txn, {{8}, 99}, 20), 5U);
  EXPECT_EQ(epochs.usable(txn, {{7}, 99}, 20), 20U);
  EXPECT_EQ(epochs.usable(txn, {{6}, 3}, 20), 0U);
}

TEST_F(EpochTableTest, ARollbackVoidsCursorsInBothDirections) {
  epochs.begin(txn, {1}, 0);
  crdt::write_peer_cursor(txn, "peer", {{5}, 6});
  crdt::EpochTable::record_rollback(txn, "peer");
  epochs.begin(txn, {2}, 10);
  EXPECT_EQ(epochs.witness(), "peer");
  EXPECT_EQ(epochs.usable(txn, {{1}, 4}, 10), 0U);
  EXPECT_TRUE(crdt::read_peer_cursors(txn).empty());
  epochs.begin(txn, {3}, 10);
  EXPECT_EQ(epochs.witness(), "");
}

using StoredCursors = tests::ComponentTest;

TEST_F(StoredCursors, ACorruptCursorClaimsNothing) {
  crdt::write_peer_cursor(txn, "peer", {{5}, 6});
  crdt::write_feature_cursor(txn, "boards", 7);
  EXPECT_EQ(crdt::read_peer_cursor(txn, "peer"), (crdt::Cursor{{5}, 6}));
  EXPECT_EQ(crdt::read_feature_cursor(txn, "boards"), 7U);
  corrupt(crdt::keyspace::cursor("peer"));
  corrupt(crdt::keyspace::feature_cursor("boards"));
  EXPECT_EQ(crdt::read_peer_cursor(txn, "peer"), crdt::Cursor{});
  EXPECT_EQ(crdt::read_feature_cursor(txn, "boards"), std::nullopt);
}

TEST_F(StoredCursors, OnlyAChangedValidationBasisErasesThem) {
  crdt::write_peer_cursor(txn, "peer", {{5}, 6});
  EXPECT_FALSE(crdt::write_validation_basis(txn, "first"));
  EXPECT_FALSE(crdt::write_validation_basis(txn, "first"));
  EXPECT_EQ(crdt::read_peer_cursors(txn).size(), 1U);
  EXPECT_TRUE(crdt::write_validation_basis(txn, "second"));
  EXPECT_TRUE(crdt::read_peer_cursors(txn).empty());
}

}  // namespace
