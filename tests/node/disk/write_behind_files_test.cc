// A WriteBehind leaves exactly one journal in its folder, whatever failed before.
#include <gtest/gtest.h>

#include <cstddef>
#include <filesystem>
#include <iterator>
#include <optional>

#include "node/disk/journal_file.h"
#include "node/engine/memory_store.h"
#include "node/engine/write_behind.h"
#include "tests/support/process.h"

namespace {

using node::CommitFailure;
using node::MemoryStore;
using node::WriteBehind;

void put(WriteBehind& store, crdt::BytesView key, crdt::BytesView value) {
  store.begin().put(key, value);
  ASSERT_TRUE(store.commit());
}

std::ptrdiff_t files_in(const std::filesystem::path& folder) {
  const std::filesystem::directory_iterator all(folder);
  return std::distance(begin(all), end(all));
}

// Otherwise each new journal would use up the space that was just freed, and fail the commit.
TEST(WriteBehindFiles, ACommitThatFailsOnAFullDiskLeavesNoJournal) {
  const tests::TemporaryFolder folder;
  MemoryStore behind;
  node::JournalFile journal(folder.path());
  WriteBehind front(behind, journal, WriteBehind::Limits{});
  ASSERT_TRUE(front.open());
  behind.fail_next_commit(CommitFailure::kDiskFull);
  front.begin().put("a", "1");
  ASSERT_FALSE(front.commit());
  EXPECT_EQ(files_in(folder.path()), 0);
  put(front, "a", "2");
  EXPECT_EQ(files_in(folder.path()), 1);
}

// A journal that was set aside belongs to the store that was set aside.
TEST(WriteBehindFiles, ANewStoreKeepsTheJournalOfTheStoreThatWasSetAside) {
  const tests::TemporaryFolder folder;
  const auto files = [&] { return files_in(folder.path()); };
  MemoryStore behind;
  node::JournalFile journal(folder.path());
  WriteBehind front(behind, journal, WriteBehind::Limits{});
  ASSERT_TRUE(front.open());
  put(front, "a", "1");
  put(front, "b", "1");
  ASSERT_EQ(files(), 1);
  behind.begin().erase(WriteBehind::kReplayPositionKey);
  ASSERT_TRUE(behind.commit());
  front.begin().put("c", "taken back");
  front.abort();
  put(front, "d", "1");
  EXPECT_EQ(files(), 2);
  crdt::Transaction& txn = front.begin();
  EXPECT_EQ(txn.get("a"), "1");
  EXPECT_EQ(txn.get("b"), std::nullopt) << "it waited in the journal of the one before";
  EXPECT_EQ(txn.get("d"), "1");
  front.abort();
}

}  // namespace
