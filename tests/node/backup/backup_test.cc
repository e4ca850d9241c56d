#include "node/backup/backup.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>

#include "gossip/crypto/node_signature.h"
#include "gossip/roster/entry.h"
#include "node/backup/source_check.h"
#include "node/config/membership_file.h"
#include "node/disk/lmdb_snapshot.h"
#include "node/disk/store_marker.h"
#include "tests/node/disk/store.h"
#include "tests/support/places.h"
#include "tests/support/process.h"
#include "tests/support/seed.h"

namespace {

namespace fs = std::filesystem;
using node::BackupReport;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using tests::DiskStore;

std::string text_of(const fs::path& path) {
  std::ifstream in(path, std::ios::binary);
  std::ostringstream text;
  text << in.rdbuf();
  return text.str();
}

struct BackupTest : testing::Test {
  [[nodiscard]] std::string path(const std::string& name) const {
    return (folder.path() / name).string();
  }
  crdt::Result<BackupReport> backup(const std::string& dir, const std::string& file,
                                    const node::OnProgress& on_progress = tests::ignore_progress) {
    node::NewFile made;
    if (const auto opened = made.open(path(file)); !opened) return opened.error();
    node::FileBackupOutput output(made);
    return node::write_backup(output, {path(dir), 0}, on_progress);
  }
  crdt::Result<node::RestoreReport> restore(const std::string& file, const std::string& dir) {
    return node::restore_backup(node::open_to_read(path(file)).value(), {path(dir), {}, {}},
                                tests::ignore_progress);
  }

  tests::TemporaryFolder folder;
};

// Uses few commits, because each one waits for a shared disk.
void fill(DiskStore& store, int events, std::size_t value_bytes = 10) {
  constexpr int kEventsPerCommit = 50;
  for (int i = 0; i < events; ++i) {
    if (i % kEventsPerCommit == 0) store.begin();
    store.add("channel/T/C" + std::to_string(i % 7), "t/" + std::to_string(i % 13) + "/status",
              std::string(value_bytes, static_cast<char>('a' + i % 26)));
    if (i % kEventsPerCommit == kEventsPerCommit - 1 || i == events - 1) store.commit();
  }
}

TEST_F(BackupTest, IncludesTheJournalOfARunningPeerAndRestoresTheSameRows) {
  DiskStore store(path("a"));
  fill(store, 200);
  ASSERT_GT(store.store().journal_pages(), 0U);
  const auto made = backup("a", "b");
  ASSERT_TRUE(made) << made.error().message;
  EXPECT_TRUE(made->live);
  EXPECT_EQ(made->header.digest, store.repository().digest());
  EXPECT_EQ(made->corrupt_rows, 0U);
  const auto restored = restore("b", "c");
  ASSERT_TRUE(restored) << restored.error().message;
  const DiskStore::Rows rows = store.rows();
  DiskStore copy(path("c"), 8);
  EXPECT_EQ(copy.repository().digest(), store.repository().digest());
  EXPECT_THAT(copy.repository().recovery().catching_up(),
              HasSubstr("restored from a backup of 20"));
  EXPECT_EQ(copy.rows().size(), rows.size() + 1) << "a run of its own, and nothing else";
  EXPECT_EQ(copy.read("channel/T/C0", "t/0/status"), store.read("channel/T/C0", "t/0/status"));
}

TEST_F(BackupTest, BacksUpAStoppedPeer) {
  DiskStore::Rows rows;
  {
    DiskStore store(path("a"));
    fill(store, 50);
    rows = store.rows();
  }
  const auto made = backup("a", "b");
  ASSERT_TRUE(made) << made.error().message;
  EXPECT_FALSE(made->live);
  EXPECT_EQ(made->rows, rows.size());
}

TEST_F(BackupTest, IsWrittenNoFasterThanItsRate) {
  constexpr std::uint64_t kMebibyte = 1 << 20;  // The rate limit applies after each full MiB.
  DiskStore store(path("a"));
  fill(store, 91, 15'000);
  node::NewFile file;
  ASSERT_TRUE(file.open(path("b")));
  const auto began = std::chrono::steady_clock::now();
  node::FileBackupOutput output(file);
  const auto made = node::write_backup(output, {path("a"), 4 * kMebibyte}, tests::ignore_progress);
  const auto took = std::chrono::steady_clock::now() - began;
  ASSERT_TRUE(made) << made.error().message;
  ASSERT_GT(made->bytes, kMebibyte * 5 / 4);
  EXPECT_GE(took, std::chrono::milliseconds(250));
}

// Each recorded backup has two tasks, written by the last version that used its format.
TEST_F(BackupTest, ABackupInAnOlderFormatIsRestoredAndWritable) {
  struct Recorded {
    std::string file;
    std::string first;  // Ids of the tasks.
    std::string second;
  };
  const std::vector<Recorded> all = {{"store_4.backup", "720ebb52f82c8f63", "b6513f829138c5c3"},
                                     {"store_5.backup", "a0bb7bc0e0c9905f", "3b0540dd30ba168b"}};
  ASSERT_EQ(all.size(), node::kOlderStoreFormats.size());
  for (std::size_t i = 0; i < all.size(); ++i) {
    const std::string recorded = tests::source_dir() + "/tests/node/recorded/" + all[i].file;
    ASSERT_THAT(text_of(recorded), HasSubstr(node::kOlderStoreFormats.at(i)));
    const auto restored = restore(recorded, all[i].file);
    ASSERT_TRUE(restored) << restored.error().message;
    DiskStore store(path(all[i].file));
    const std::string channel = "channel/T012AB3CD/C012AB3CD";
    const std::string task = "t/" + all[i].first + "/";
    EXPECT_EQ(store.read(channel, task + "status"), "yellow");
    store.write(channel, task + "status", "green");
    EXPECT_EQ(store.read(channel, task + "status"), "green");
    EXPECT_EQ(store.read(channel, task + "text"), "disk full");
    EXPECT_EQ(store.read(channel, "t/" + all[i].second + "/text"), "call the vendor");
  }
}

TEST_F(BackupTest, OmitsCursorsAndTheCatchingUpFlag) {
  {
    DiskStore store(path("a"));
    store.write("k", "p", "v");
    store.begin();
    store.repository().cursors().set_peer("peer", {{9}, 5});
    store.repository().recovery().set_catching_up("why");
    store.commit();
  }
  ASSERT_TRUE(backup("a", "b"));
  EXPECT_THAT(text_of(path("b")), Not(HasSubstr("peer")));
  ASSERT_TRUE(restore("b", "c"));
  DiskStore copy(path("c"), 8);
  copy.begin();
  EXPECT_EQ(copy.repository().cursors().peer("peer"), crdt::Cursor{});
  copy.commit();
}

// A copy of part of a batch would have a digest that matches no commit.
TEST_F(BackupTest, ABackupDuringWritesMatchesOneCommit) {
  DiskStore store(path("a"));
  fill(store, 20);
  // Uses a separate process, as in production. If one process opens an environment twice, LMDB
  // resets the locks that the first handle holds.
  const pid_t copier = ::fork();
  if (copier == 0) {
    for (int i = 0; i < 5; ++i) {
      if (!backup("a", "b" + std::to_string(i))) ::_exit(1);
    }
    ::_exit(0);
  }
  std::map<std::uint64_t, crdt::StoreDigest> by_head;
  by_head[store.repository().head()] = store.repository().digest();
  int status = 0;
  for (int i = 0; ::waitpid(copier, &status, WNOHANG) == 0; ++i) {
    store.write("channel/T/C" + std::to_string(i % 5), "p", std::to_string(i));
    by_head[store.repository().head()] = store.repository().digest();
  }
  ASSERT_EQ(status, 0);
  for (int i = 0; i < 5; ++i) {
    const std::string copy = "c" + std::to_string(i);
    const auto restored = restore("b" + std::to_string(i), copy);
    ASSERT_TRUE(restored) << restored.error().message;
    const node::BackupHeader& header = restored->summary.header;
    ASSERT_TRUE(by_head.contains(header.head));
    EXPECT_EQ(by_head.at(header.head), header.digest);
    const auto again = backup(copy, copy + ".again");
    ASSERT_TRUE(again) << again.error().message;
    EXPECT_EQ(again->header.digest, header.digest);
  }
}

TEST_F(BackupTest, TruncationAndBitFlipsAreRefusedBeforeAnythingIsWritten) {
  {
    DiskStore store(path("a"));
    fill(store, 3);
  }
  ASSERT_TRUE(backup("a", "b"));
  const std::string sound = text_of(path("b"));
  constexpr std::size_t kEach = 300;  // Try every byte of the header, then every 11th.
  for (std::size_t at = 0; at < sound.size(); at += at < kEach ? 1 : 11) {
    std::string altered = sound;
    altered[at] = static_cast<char>(altered[at] ^ (1 << at % 8));
    std::ofstream(path("altered"), std::ios::binary) << altered;
    const auto restored = restore("altered", "c");
    ASSERT_FALSE(restored) << "byte " << at;
    ASSERT_THAT(restored.error().message, HasSubstr(path("altered")));
    if (at % 2 != 0) continue;
    std::ofstream(path("cut"), std::ios::binary) << sound.substr(0, at);
    ASSERT_FALSE(restore("cut", "c")) << "cut at " << at;
  }
  std::ofstream(path("longer"), std::ios::binary) << sound << "x";
  EXPECT_THAT(restore("longer", "c").error().message, HasSubstr("data after its end"));
  EXPECT_FALSE(fs::exists(path("c")));
}

TEST_F(BackupTest, NeverOverwritesAFileOrAStore) {
  auto store = std::make_unique<DiskStore>(path("a"));
  store->write("k", "p", "v");
  std::ofstream(path("there")) << "mine";
  EXPECT_THAT(backup("a", "there").error().message, HasSubstr("already exists"));
  EXPECT_EQ(text_of(path("there")), "mine");
  ASSERT_TRUE(backup("a", "b"));
  EXPECT_THAT(restore("b", "a").error().message, HasSubstr("is already open in process"));
  EXPECT_EQ(store->read("k", "p"), "v");
  store.reset();
  EXPECT_THAT(restore("b", "a").error().message, HasSubstr("there is a store in"));
}

TEST_F(BackupTest, ReportsAFolderWithoutAStore) {
  EXPECT_THAT(backup("nowhere", "b").error().message,
              AllOf(HasSubstr("there is no store in"), HasSubstr("data_dir")));
  EXPECT_FALSE(fs::exists(path("b")));
}

TEST_F(BackupTest, RestoreRefusesABackupOfAnotherClusterThanTheConfiguredOne) {
  {
    DiskStore store(path("a"));
  }
  ASSERT_TRUE(backup("a", "b"));
  const auto restored = node::restore_backup(node::open_to_read(path("b")).value(),
                                             {path("c"), "b", "other"}, tests::ignore_progress);
  EXPECT_THAT(restored.error().message, HasSubstr("from cluster test"));
  EXPECT_FALSE(fs::exists(path("c")));
}

TEST_F(BackupTest, ACorruptValueIsCountedAndDoesNotPreventTheBackup) {
  DiskStore store(path("a"));
  store.write("k", "p", "v");
  store.store().begin().put("rdamaged", "no checksum here");
  store.commit();
  const auto made = backup("a", "b");
  ASSERT_TRUE(made);
  EXPECT_EQ(made->corrupt_rows, 1U);
}

TEST_F(BackupTest, AJoiningOrRemovedPeerIsNotASoundSource) {
  crdt::Rng rng(tests::seed_of(1));
  const gossip::SigningSeed seed = gossip::draw_signing_seed(rng);
  const gossip::PrivateKey key = gossip::draw_private_key(rng);
  gossip::Member member{public_key_of(key), verify_key_of(key), "a", "a.test:7100"};
  const auto entry = [&] { return to_record("test", sign_as_operator("test", member, seed)); };
  std::ofstream(path("membership")) << node::membership_text({{verify_key_of(seed)}, {entry()}});
  DiskStore store(path("a"));
  const auto refusal = [&] {
    const auto sound = node::check_backup_source(store.store().begin(),
                                                 {path("a"), "a", "test", path("membership")});
    store.store().abort();
    return sound ? "" : sound.error().message;
  };
  const auto become = [&](gossip::RosterState state) {
    member.state = state;
    ++member.version;
    store.begin();
    EXPECT_TRUE(store.repository().apply({{}, {entry()}}));
    store.commit();
  };
  EXPECT_THAT(refusal(), HasSubstr("joining"));
  become(gossip::RosterState::kActive);
  EXPECT_EQ(refusal(), "");
  become(gossip::RosterState::kRemoved);
  EXPECT_THAT(refusal(), HasSubstr("removed"));
}

// --- failures ---

// Runs `body` in a child process and returns its exit status.
int in_child(const std::function<int()>& body) {
  const pid_t child = ::fork();
  if (child == 0) ::_exit(body());
  int status = 0;
  ::waitpid(child, &status, 0);
  return status;
}

TEST_F(BackupTest, AFullDiskIsReportedAndLeavesNoFile) {
  {
    DiskStore store(path("a"));
    fill(store, 300, 1'000);
  }
  const int status = in_child([&] {
    std::signal(SIGXFSZ, SIG_IGN);
    const rlimit small{64 << 10, 64 << 10};
    ::setrlimit(RLIMIT_FSIZE, &small);
    const auto made = backup("a", "b");
    return !made && made.error().message.contains("Free some space") ? 0 : 1;
  });
  EXPECT_EQ(status, 0);
  EXPECT_FALSE(fs::exists(path("b")));
  EXPECT_FALSE(fs::exists(path("b.unfinished")));
}

TEST_F(BackupTest, ARestoreOntoADiskThatFillsUpLeavesNoStore) {
  {
    DiskStore store(path("a"));
    fill(store, 300, 1'000);
  }
  ASSERT_TRUE(backup("a", "b"));
  const int status = in_child([&] {
    std::signal(SIGXFSZ, SIG_IGN);
    const rlimit small{128 << 10, 128 << 10};
    ::setrlimit(RLIMIT_FSIZE, &small);
    return restore("b", "c") ? 1 : 0;
  });
  EXPECT_EQ(status, 0);
  EXPECT_FALSE(fs::exists(path("c/data.mdb")));
  EXPECT_FALSE(fs::exists(path("c/data.mdb.restoring")));
  EXPECT_TRUE(restore("b", "c"));
}

TEST_F(BackupTest, AKilledBackupLeavesNoFileUnderItsNameAndCanBeRepeated) {
  {
    DiskStore store(path("a"));
    fill(store, 500);
  }
  const auto die = [](const node::CopyProgress&) { ::raise(SIGKILL); };
  const int copied = in_child([&] { return backup("a", "b", die) ? 1 : 2; });
  EXPECT_TRUE(WIFSIGNALED(copied));
  EXPECT_FALSE(fs::exists(path("b")));
  const auto again = backup("a", "b");
  ASSERT_TRUE(again) << again.error().message;
  fs::create_directories(path("c"));
  std::ofstream(path("c/data.mdb.restoring")) << "what a killed restore left";
  EXPECT_TRUE(restore("b", "c"));
}

TEST_F(BackupTest, ConcurrentBackupsToOneNameCorruptNothing) {
  DiskStore store(path("a"));
  fill(store, 500);
  bool refused = false;
  const auto again = [&](const node::CopyProgress&) {
    if (refused) return;
    const auto second = backup("a", "b");
    refused = !second && second.error().message.contains("busy");
  };
  EXPECT_TRUE(backup("a", "b", again));
  EXPECT_TRUE(refused);
  EXPECT_TRUE(restore("b", "c"));
}

TEST_F(BackupTest, TheSlotOfAKilledReaderIsReleased) {
  DiskStore store(path("a"));
  fill(store, 100);
  const int status = in_child([&] {
    const auto snapshot = node::LmdbSnapshot::open(path("a"));
    if (snapshot) ::raise(SIGKILL);
    return 1;
  });
  ASSERT_TRUE(WIFSIGNALED(status));
  EXPECT_TRUE(backup("a", "b"));
  const std::uint64_t before = store.lmdb().size().used_bytes;
  for (int i = 0; i < 100; ++i) {
    store.lmdb().begin().put("r", std::string(40'000, static_cast<char>('a' + i % 26)));
    ASSERT_TRUE(store.lmdb().commit());
  }
  EXPECT_LT(store.lmdb().size().used_bytes, before + (1U << 20)) << "pages are used again";
}

// --- detecting copies ---

TEST_F(BackupTest, ACopiedFolderIsNoticedAndAMovedOneIsNot) {
  {
    DiskStore store(path("a"));
    store.write("k", "p", "v");
    EXPECT_FALSE(store.lmdb().copied());
  }
  {
    DiskStore again(path("a"), 8);
    EXPECT_FALSE(again.lmdb().copied());
  }
  fs::rename(path("a"), path("moved"));
  {
    DiskStore moved(path("moved"), 9);
    EXPECT_FALSE(moved.lmdb().copied());
  }
  fs::copy(path("moved"), path("copy"), fs::copy_options::recursive);
  DiskStore copy(path("copy"), 10);
  EXPECT_TRUE(copy.lmdb().copied());
  ASSERT_TRUE(copy.lmdb().adopt_file());
  EXPECT_FALSE(copy.lmdb().copied());
}

}  // namespace
