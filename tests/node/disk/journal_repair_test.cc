// A journal that is corrupted while its peer runs, on real files and a disk without free space.
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "node/disk/journal_file.h"
#include "node/disk/lmdb_store.h"
#include "node/engine/write_behind.h"
#include "simulation/disk/forwarding_store.h"
#include "tests/node/engine/write_behind_front.h"
#include "tests/support/process.h"

namespace {

constexpr std::size_t kRingPages = 32;
constexpr std::size_t kRingPageBytes = node::JournalStorage::kPageBytes;

// A JournalFile that records its writes and can fail.
class WatchedJournal final : public node::JournalStorage {
 public:
  using Status = boost::system::result<void, node::CommitError>;
  using Pages = std::map<std::size_t, crdt::Bytes>;  // By slot.

  explicit WatchedJournal(const std::string& dir)
      : file_(dir, node::JournalFile::Access::kOwner, kRingPages) {}

  boost::system::result<std::uint64_t, node::CommitError> make() override { return file_.make(); }
  crdt::Result<void> open(std::uint64_t identity) override { return file_.open(identity); }
  void remove() override { file_.remove(); }
  void remove_others() override { file_.remove_others(); }
  [[nodiscard]] std::size_t pages() const override { return file_.pages(); }

  crdt::Result<crdt::Bytes> read(std::size_t slot, std::size_t count) override {
    if (fail_reads) return crdt::Error("bad sector");
    return file_.read(slot, count);
  }

  Status write(std::size_t slot, crdt::BytesView bytes) override {
    if (fail_writes) return node::CommitError(node::CommitFailure::kIo, "cannot write");
    for (std::size_t i = 0; i * kRingPageBytes < bytes.size(); ++i) {
      unsynced_[slot + i] = bytes.substr(i * kRingPageBytes, kRingPageBytes);
    }
    return file_.write(slot, bytes);
  }

  Status sync() override {
    syncs.push_back(std::exchange(unsynced_, {}));
    return file_.sync();
  }

  bool fail_reads = false;
  bool fail_writes = false;
  std::vector<Pages> syncs;  // The pages that each sync made durable.

 private:
  node::JournalFile file_;
  Pages unsynced_;
};

// Calls a hook before each commit, when a new journal file may already have taken disk space.
class HookedStore final : public simulation::ForwardingStore {
 public:
  using ForwardingStore::ForwardingStore;

  boost::system::result<void, node::CommitError> commit() override {
    if (before_commit) before_commit();
    return ForwardingStore::commit();
  }

  std::function<void()> before_commit;
};

// The journal has four batches in five pages. The second batch takes pages 1 and 2.
class JournalRepair : public testing::Test {
 protected:
  static constexpr std::uint64_t kUsedPages = 5;

  JournalRepair() {
    EXPECT_TRUE(front.open());
    put("flushed", "in LMDB");
    put("a", "1");
    put("large", crdt::Bytes(kRingPageBytes, 'x'));
    put("a", "2");
    crdt::Transaction& txn = front.begin();
    txn.erase("flushed");
    txn.put("a", "3");
    EXPECT_TRUE(front.commit());
    acknowledged.erase("flushed");
    acknowledged["a"] = "3";
    EXPECT_EQ(front.journal_pages(), kUsedPages);
  }

  static std::unique_ptr<node::LmdbStore> open_lmdb(const std::string& dir) {
    node::LmdbStore::Options options;
    options.dir = dir;
    options.cluster = "test";
    options.node = "a";
    options.disk_reserve_bytes = 0;
    return node::LmdbStore::open(options).value();
  }

  void put(const crdt::Bytes& key, const crdt::Bytes& value) {
    test::put(front, key, value);
    acknowledged[key] = value;
  }

  void set_disk_full(bool full) {
    lmdb->set_disk_reserve(full ? std::numeric_limits<std::uint64_t>::max() : 0);
  }

  [[nodiscard]] std::vector<std::filesystem::path> journal_files() const {
    std::vector<std::filesystem::path> files;
    for (const auto& entry : std::filesystem::directory_iterator(folder.path())) {
      if (node::JournalFile::is_journal_name(entry.path().filename()))
        files.push_back(entry.path());
    }
    return files;
  }

  void overwrite(std::size_t slot, crdt::BytesView bytes) const {
    std::fstream file(journal_files().at(0), std::ios::in | std::ios::out | std::ios::binary);
    file.seekp(static_cast<std::streamoff>(slot * kRingPageBytes));
    ASSERT_TRUE(file.write(bytes.data(), static_cast<std::streamsize>(bytes.size())));
  }

  void corrupt_page(std::uint64_t index) const {
    overwrite((front.journal_begin().seq + index) % kRingPages, "corrupt");
  }

  // Returns what a restart would find now, or nothing if it would reject the journal.
  std::optional<test::Rows> after_restart() {
    node::JournalFile file(folder.path(), node::JournalFile::Access::kOwner, kRingPages);
    node::WriteBehind restarted(*lmdb, file, {});
    if (!restarted.open()) return std::nullopt;
    return test::contents_of(restarted);
  }

  void expect_nothing_lost() {
    EXPECT_EQ(after_restart(), acknowledged);
    EXPECT_EQ(test::contents_of(front), acknowledged);
  }

  tests::TemporaryFolder folder;
  std::unique_ptr<node::LmdbStore> lmdb = open_lmdb(folder.path());
  HookedStore hooked{*lmdb};
  WatchedJournal journal{folder.path()};
  node::WriteBehind front{hooked, journal, {}};
  test::Rows acknowledged;
};

// The parameter is the corrupt page.
class CorruptJournalPage : public JournalRepair, public testing::WithParamInterface<std::uint64_t> {
 protected:
  CorruptJournalPage() { corrupt_page(GetParam()); }
};

INSTANTIATE_TEST_SUITE_P(EachPage, CorruptJournalPage, testing::Range<std::uint64_t>(0, 5));

TEST_P(CorruptJournalPage, IsRepairedOnAFullDisk) {
  set_disk_full(true);
  EXPECT_FALSE(front.check_journal());
  EXPECT_TRUE(front.check_journal());
  expect_nothing_lost();
  set_disk_full(false);
  put("later", "1");
  put("even later", "1");
  expect_nothing_lost();
}

TEST_P(CorruptJournalPage, IsRepairedIfASecondJournalFileWouldFillTheDisk) {
  hooked.before_commit = [this] { set_disk_full(journal_files().size() > 1); };
  EXPECT_FALSE(front.check_journal());
  expect_nothing_lost();
  set_disk_full(false);
  put("later", "1");
  expect_nothing_lost();
}

TEST_P(CorruptJournalPage, LosesNothingWhenACommitIsRefusedBeforeTheCheck) {
  set_disk_full(true);
  crdt::Transaction& txn = front.begin();
  txn.put("a", "4");
  txn.put("a", "refused");
  txn.erase("large");
  txn.put("flushed", "refused");
  txn.put("new", "refused");
  ASSERT_FALSE(front.commit());
  EXPECT_EQ(test::contents_of(front), acknowledged);
  expect_nothing_lost();
  EXPECT_FALSE(front.check_journal()) << "the operator must still be told";
  EXPECT_TRUE(front.check_journal());
}

TEST_P(CorruptJournalPage, LosesNothingWhenAFlushFails) {
  hooked.before_commit = [this] { set_disk_full(true); };
  front.begin().put("a", crdt::Bytes(kRingPages * kRingPageBytes, 'x'));  // Bypasses the journal.
  ASSERT_FALSE(front.commit());
  EXPECT_FALSE(front.check_journal());
  expect_nothing_lost();
}

// A crash keeps any subset of the pages that were written since the last sync.
TEST_P(CorruptJournalPage, ACrashDuringTheRepairMakesNothingWorse) {
  const std::optional<test::Rows> unrepaired = after_restart();
  ASSERT_NE(unrepaired, acknowledged);
  crdt::Bytes durable = journal.read(0, kRingPages).value();
  set_disk_full(true);
  journal.syncs.clear();
  ASSERT_FALSE(front.check_journal());
  std::optional<test::Rows> found;
  for (const WatchedJournal::Pages& pages : journal.syncs) {
    crdt::Bytes image;
    for (unsigned kept = 0; kept < 1U << pages.size(); ++kept) {
      image = durable;
      unsigned bit = 0;
      for (const auto& [slot, page] : pages) {
        if ((kept >> bit++ & 1U) != 0) image.replace(slot * kRingPageBytes, page.size(), page);
      }
      overwrite(0, image);
      found = after_restart();
      EXPECT_TRUE(found == unrepaired || found == acknowledged) << "subset " << kept;
    }
    durable = image;
  }
  EXPECT_EQ(found, acknowledged);
}

TEST_F(JournalRepair, RepairsEveryPageAtOnceAcrossTheEndOfTheRing) {
  const auto append_until = [this](std::uint64_t seq) {
    while (front.journal_end().seq < seq) put("k" + std::to_string(front.journal_end().seq), "v");
  };
  append_until(kRingPages - 4);
  put("empties the journal", crdt::Bytes(kRingPages * kRingPageBytes, 'x'));
  append_until(kRingPages + 3);
  ASSERT_LT(front.journal_begin().seq, kRingPages);
  overwrite(0, crdt::Bytes(kRingPages * kRingPageBytes, 'x'));
  set_disk_full(true);
  EXPECT_FALSE(front.check_journal());
  expect_nothing_lost();
}

TEST_F(JournalRepair, AFailedRepairIsRetriedAtTheNextCheck) {
  corrupt_page(1);
  set_disk_full(true);
  journal.fail_writes = true;
  EXPECT_FALSE(front.check_journal());
  EXPECT_EQ(test::contents_of(front), acknowledged);
  journal.fail_writes = false;
  EXPECT_FALSE(front.check_journal());
  expect_nothing_lost();
}

// The pages may be intact, and a crash while overwriting them would destroy them.
TEST_F(JournalRepair, AnUnreadableJournalIsNotOverwrittenButReplacedWhenThereIsSpace) {
  set_disk_full(true);
  journal.fail_reads = true;
  journal.syncs.clear();
  EXPECT_FALSE(front.check_journal());
  EXPECT_TRUE(journal.syncs.empty());
  EXPECT_EQ(test::contents_of(front), acknowledged);
  const auto old_files = journal_files();
  set_disk_full(false);
  put("later", "1");
  EXPECT_NE(journal_files(), old_files);
  expect_nothing_lost();
}

TEST_F(JournalRepair, TheCheckReplacesADeletedJournal) {
  std::filesystem::remove(journal_files().at(0));
  put("after the deletion", "1");
  EXPECT_FALSE(front.check_journal());
  EXPECT_TRUE(front.check_journal());
  expect_nothing_lost();
}

TEST_F(JournalRepair, ADeletedJournalIsReplacedWhenThereIsSpace) {
  std::filesystem::remove(journal_files().at(0));
  set_disk_full(true);
  front.begin().put("a", "refused");
  ASSERT_FALSE(front.commit());
  EXPECT_EQ(test::contents_of(front), acknowledged);
  set_disk_full(false);
  EXPECT_FALSE(front.check_journal());
  expect_nothing_lost();
}

}  // namespace
