#include "simulation/disk/memory_disk.h"

#include <gtest/gtest.h>

#include "node/engine/write_behind.h"
#include "simulation/core/random_stream.h"

namespace {

using simulation::MemoryDisk;
using simulation::RandomStream;

void put(MemoryDisk& disk, const std::string& key, const std::string& value) {
  disk.begin().put(key, value);
  ASSERT_TRUE(disk.commit());
}

// Returns how many rows of a two-row commit survive a power loss at that moment.
std::size_t rows_after_loss_at(MemoryDisk::Moment moment, std::uint64_t count) {
  MemoryDisk disk;
  disk.set_node_active(true);
  disk.lose_power_at(moment, count);
  try {
    crdt::Transaction& txn = disk.begin();
    txn.put("a", "1");
    txn.put("b", "2");
    static_cast<void>(disk.commit());
    ADD_FAILURE() << "the power stayed";
  } catch (const MemoryDisk::PowerLoss&) {
    disk.recover();
  }
  return disk.contents().size();
}

TEST(MemoryDisk, CommitsAreAtomicAtEveryPowerLoss) {
  for (std::uint64_t count = 1; count <= 3; ++count) {
    EXPECT_EQ(rows_after_loss_at(MemoryDisk::Moment::kOperation, count), 0u);
  }
  EXPECT_EQ(rows_after_loss_at(MemoryDisk::Moment::kBeforeCommit, 1), 0u);
  EXPECT_EQ(rows_after_loss_at(MemoryDisk::Moment::kAfterCommit, 1), 2u);
}

TEST(MemoryDisk, CountsOnlyTheNodesOperations) {
  MemoryDisk disk;
  disk.lose_power_at(MemoryDisk::Moment::kOperation, 1);
  EXPECT_NO_THROW(put(disk, "a", "1"));
  disk.set_node_active(true);
  EXPECT_THROW(disk.begin(), MemoryDisk::PowerLoss);
}

TEST(MemoryDisk, KnowsThatAReadFailedAndCommitsNothingAfterIt) {
  MemoryDisk disk;
  put(disk, "a", "1");
  disk.fail_reads(1);
  EXPECT_TRUE(disk.begin().get("a")) << "checkers read what is there";
  disk.abort();
  disk.set_node_active(true);
  crdt::Transaction& txn = disk.begin();
  EXPECT_FALSE(txn.get("a"));
  EXPECT_FALSE(disk.reads_ok());
  disk.fail_reads(0);
  EXPECT_TRUE(txn.get("a"));
  txn.put("b", "2");
  EXPECT_FALSE(disk.commit());
  EXPECT_EQ(disk.contents().size(), 1u);
  EXPECT_TRUE(disk.begin().get("a"));
  EXPECT_TRUE(disk.reads_ok());
}

TEST(MemoryDisk, AFailedCommitHasTheConfiguredOutcome) {
  for (const auto outcome :
       {MemoryDisk::CommitOutcome::kNothing, MemoryDisk::CommitOutcome::kEverything}) {
    MemoryDisk disk;
    disk.fail_commits(1, outcome);
    disk.begin().put("a", "1");
    const auto failed = disk.commit();
    ASSERT_FALSE(failed);
    EXPECT_EQ(failed.error().kind, node::CommitFailure::kIo);
    EXPECT_EQ(disk.contents().contains("a"), outcome == MemoryDisk::CommitOutcome::kEverything);
    put(disk, "b", "2");
  }
}

TEST(MemoryDisk, AFullDiskRejectsWritesAndServesReads) {
  MemoryDisk disk;
  put(disk, "a", "1");
  disk.set_full(true);
  disk.begin().put("b", "2");
  const auto failed = disk.commit();
  ASSERT_FALSE(failed);
  EXPECT_EQ(failed.error().kind, node::CommitFailure::kDiskFull);
  EXPECT_EQ(disk.begin().get("a"), "1");
  EXPECT_TRUE(disk.commit());
  EXPECT_EQ(disk.size().free_bytes, 0u);
}

TEST(MemoryDisk, OnlyALyingDiskLosesCommitsAtAPowerLoss) {
  MemoryDisk disk;
  put(disk, "a", "1");
  disk.set_lying(true);
  put(disk, "a", "2");
  put(disk, "b", "3");
  disk.recover();
  EXPECT_EQ(disk.contents(), (MemoryDisk::Contents{{"a", "1"}}));
  EXPECT_EQ(disk.bytes(), 2u);
}

TEST(MemoryDisk, ALyingDiskMayKeepItsEarlierCommits) {
  MemoryDisk disk;
  disk.set_lying(true, 50);
  put(disk, "a", "1");
  put(disk, "a", "2");
  put(disk, "b", "3");
  put(disk, "c", "4");
  disk.recover();
  EXPECT_EQ(disk.contents(), (MemoryDisk::Contents{{"a", "2"}}));
}

TEST(MemoryDisk, ItsBytesExcludeTheJournal) {
  MemoryDisk disk;
  put(disk, "a", "1");
  put(disk, crdt::Bytes(node::WriteBehind::kReplayPositionKey) + "1", "page");
  EXPECT_EQ(disk.bytes(), 2u);
}

TEST(MemoryDisk, FlipsExactlyOneBit) {
  MemoryDisk disk;
  RandomStream random(1, "test");
  EXPECT_FALSE(disk.flip_bit(random.rng()));
  put(disk, "a", std::string(8, '\0'));
  EXPECT_TRUE(disk.flip_bit(random.rng()));
  int bits = 0;
  const crdt::Bytes flipped = disk.contents().at("a");
  for (const char c : flipped) bits += std::popcount(static_cast<unsigned char>(c));
  EXPECT_EQ(bits, 1);
}

// A corrupted journal would keep the node from starting, which would fail the run.
TEST(MemoryDisk, FlipsNothingInTheJournal) {
  MemoryDisk disk;
  RandomStream random(1, "test");
  put(disk, crdt::Bytes(node::WriteBehind::kReplayPositionKey), "where replaying begins");
  EXPECT_FALSE(disk.flip_bit(random.rng()));
  put(disk, "a", "1");
  for (int i = 0; i < 20; ++i) EXPECT_TRUE(disk.flip_bit(random.rng()));
  EXPECT_EQ(disk.contents().rbegin()->second, "where replaying begins");
}

}  // namespace
