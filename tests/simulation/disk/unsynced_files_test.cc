// Checks what a power loss leaves of each kind of file call.
#include "simulation/disk/unsynced_files.h"

#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/statvfs.h>
#include <sys/uio.h>
#include <unistd.h>

#include <cerrno>
#include <fstream>
#include <iterator>
#include <set>

#include "tests/support/process.h"

namespace {

using simulation::RandomStream;
using simulation::UnsyncedFiles;

constexpr std::size_t kPage = UnsyncedFiles::kPageBytes;
constexpr std::size_t kSector = UnsyncedFiles::kSectorBytes;

class UnsyncedFilesTest : public testing::Test, protected UnsyncedFiles::FaultPolicy {
 protected:
  void TearDown() override {
    for (const int descriptor : descriptors) ::close(descriptor);
  }

  Outcome on_write() override { return write_fate; }
  Outcome on_sync() override { return sync_fate; }
  void on_synced() override { ++synced; }
  [[nodiscard]] std::uint64_t free_bytes() const override { return 10 << 20; }

  int open(const std::string& name, int flags = 0) {
    const std::string path = scratch.path() / name;
    descriptors.push_back(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | flags, 0600));
    EXPECT_GE(descriptors.back(), 0);
    return descriptors.back();
  }

  static void write(int file, char letter, std::size_t page, std::size_t pages = 1) {
    const std::string bytes(pages * kPage, letter);
    const auto size = static_cast<ssize_t>(bytes.size());
    ASSERT_EQ(::pwrite(file, bytes.data(), bytes.size(), static_cast<off_t>(page * kPage)), size);
  }

  [[nodiscard]] std::string content(const std::string& name) const {
    std::ifstream file(scratch.path() / name, std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};
  }

  void lose_power(std::uint64_t seed = 1, bool undo_false_syncs = true) {
    RandomStream random(seed, "test");
    files.lose_power(random, undo_false_syncs);
  }

  tests::TemporaryFolder scratch;
  std::vector<int> descriptors;
  Outcome write_fate;
  Outcome sync_fate;
  int synced = 0;
  UnsyncedFiles files{std::filesystem::canonical(scratch.path()), *this};
};

TEST_F(UnsyncedFilesTest, SyncedPagesSurviveAPowerLoss) {
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    const int file = open("data.mdb");
    write(file, 'a', 0, 4);
    ASSERT_EQ(::fdatasync(file), 0);
    write(file, 'b', 2, 4);
    lose_power(seed);
    EXPECT_EQ(content("data.mdb").substr(0, 2 * kPage), std::string(2 * kPage, 'a'));
    EXPECT_LE(content("data.mdb").size(), 6 * kPage);
    EXPECT_GE(content("data.mdb").size(), 4 * kPage);
    std::filesystem::remove(scratch.path() / "data.mdb");
  }
}

TEST_F(UnsyncedFilesTest, UnsyncedPagesAreKeptLostOrTorn) {
  constexpr std::size_t kPages = 6;
  std::set<std::string> shapes;  // Whether each page is old, new or torn.
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const int file = open("journal-1");
    write(file, 'a', 0, kPages);
    ASSERT_EQ(::fsync(file), 0);
    for (std::size_t page = 0; page < kPages; ++page) write(file, 'b', page);
    lose_power(seed);
    const std::string left = content("journal-1");
    ASSERT_EQ(left.size(), kPages * kPage);
    std::string shape;
    for (std::size_t at = 0; at < left.size(); at += kPage) {
      const std::string page = left.substr(at, kPage);
      const std::size_t cut = page.find('a');
      shape += cut == 0 ? 'o' : cut == std::string::npos ? 'n' : 't';
      if (shape.back() != 't') continue;
      EXPECT_EQ(cut % kSector, 0u);
      EXPECT_EQ(page.find('b', cut), std::string::npos);
    }
    shapes.insert(shape);
    std::filesystem::remove(scratch.path() / "journal-1");
  }
  EXPECT_TRUE(shapes.contains("oooooo"));
  EXPECT_TRUE(shapes.contains("nnnnnn"));
  EXPECT_TRUE(shapes.contains("nnnooo"));
  EXPECT_THAT(shapes, testing::Contains(testing::ContainsRegex("^[on]*on[on]*$")));
  EXPECT_THAT(shapes, testing::Contains(testing::HasSubstr("t")));
}

TEST_F(UnsyncedFilesTest, ASyncCoversOnlyItsOwnFile) {
  std::set<std::size_t> left;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const int data = open("data.mdb");
    const int journal = open("journal-1");
    write(data, 'd', 0);
    write(journal, 'j', 0);
    ASSERT_EQ(::fdatasync(journal), 0);
    lose_power(seed);
    left.insert(content("data.mdb").size());
    EXPECT_EQ(content("journal-1"), std::string(kPage, 'j'));
    for (const char* name : {"data.mdb", "journal-1"}) {
      std::filesystem::remove(scratch.path() / name);
    }
  }
  EXPECT_THAT(left, testing::ElementsAre(0, kPage));
}

TEST_F(UnsyncedFilesTest, ASynchronousWriteSyncsOnlyItsOwnPages) {
  const int file = open("data.mdb");
  write(file, 'a', 0, 3);
  ASSERT_EQ(::fdatasync(file), 0);
  const int at_once = open("data.mdb", O_DSYNC);
  write(file, 'b', 2);
  write(at_once, 'b', 0);
  EXPECT_EQ(synced, 2);
  lose_power();
  EXPECT_EQ(content("data.mdb").substr(0, 2 * kPage),
            std::string(kPage, 'b') + std::string(kPage, 'a'));
}

TEST_F(UnsyncedFilesTest, ALyingDiskLosesItsLastSyncsUnlessItRecoversFirst) {
  const int file = open("data.mdb");
  for (const bool repents : {true, false}) {
    write(file, 'a', 0, 2);
    ASSERT_EQ(::fdatasync(file), 0);
    files.set_lying(true, 50);
    for (const char letter : {'b', 'c', 'd', 'e'}) {
      write(file, letter, 0);
      ASSERT_EQ(::fdatasync(file), 0);
    }
    if (repents) files.set_lying(false, 0);
    lose_power();
    EXPECT_EQ(content("data.mdb"),
              std::string(kPage, repents ? 'e' : 'c') + std::string(kPage, 'a'));
  }
}

TEST_F(UnsyncedFilesTest, LostSyncsUndoCreatingAndRemovingFiles) {
  for (const bool repents : {true, false}) {
    write(open("journal-1"), 'a', 0);
    ASSERT_EQ(::fsync(descriptors.back()), 0);
    files.set_lying(true, 0);
    write(open("data.mdb.new"), 'b', 0);
    ASSERT_EQ(::fsync(descriptors.back()), 0);
    std::filesystem::rename(scratch.path() / "data.mdb.new", scratch.path() / "data.mdb");
    ASSERT_EQ(::unlink((scratch.path() / "journal-1").c_str()), 0);
    if (repents) files.set_lying(false, 0);
    lose_power();
    EXPECT_EQ(std::filesystem::exists(scratch.path() / "data.mdb"), repents);
    EXPECT_EQ(std::filesystem::exists(scratch.path() / "journal-1"), !repents);
    files.set_lying(false, 0);
  }
}

TEST_F(UnsyncedFilesTest, ALyingDiskAlsoDefersARemovalByTheStandardLibrary) {
  write(open("journal-1"), 'a', 0);
  files.set_lying(true, 0);
  EXPECT_TRUE(std::filesystem::remove(scratch.path() / "journal-1"));
  EXPECT_TRUE(std::filesystem::exists(scratch.path() / "journal-1"));
  files.set_lying(false, 0);
  EXPECT_FALSE(std::filesystem::exists(scratch.path() / "journal-1"));
}

TEST_F(UnsyncedFilesTest, AFailedCallSetsErrnoAndAFailedWriteMayTakeEffect) {
  const int file = open("data.mdb");
  write(file, 'a', 0);
  sync_fate = {EIO, false};
  EXPECT_EQ(::fdatasync(file), -1);
  EXPECT_EQ(errno, EIO);
  for (const bool happens : {false, true}) {
    write_fate = {ENOSPC, happens};
    EXPECT_EQ(::pwrite(file, "b", 1, 0), -1);
    EXPECT_EQ(errno, ENOSPC);
    EXPECT_EQ(content("data.mdb").front(), happens ? 'b' : 'a');
  }
}

TEST_F(UnsyncedFilesTest, AVectoredWriteCountsAsOneWrite) {
  const int file = open("data.mdb");
  std::string first(kPage, 'a');
  std::string second(kPage, 'b');
  const std::array<iovec, 2> parts{{{first.data(), kPage}, {second.data(), kPage}}};
  ASSERT_EQ(::writev(file, parts.data(), 2), static_cast<ssize_t>(2 * kPage));
  EXPECT_EQ(content("data.mdb"), first + second);
  files.set_lying(true, 0);
  ASSERT_EQ(::fdatasync(file), 0);
  lose_power();
  EXPECT_EQ(content("data.mdb"), "");
}

// Otherwise the pages would remain after a gap, which no real disk leaves in a journal.
TEST_F(UnsyncedFilesTest, SurvivingPagesAreLostWithEarlierFalseSyncs) {
  const int file = open("journal-1");
  write(file, 'x', 0, 2);
  ASSERT_EQ(::fdatasync(file), 0);
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    files.set_lying(true, 0);
    write(file, 'a', 0);
    ASSERT_EQ(::fdatasync(file), 0);
    write(file, 'b', 1);
    lose_power(seed, false);  // Keeps the false syncs for now.
    lose_power(seed, true);
    EXPECT_EQ(content("journal-1"), std::string(2 * kPage, 'x')) << "seed " << seed;
  }
}

TEST_F(UnsyncedFilesTest, AllocatedSpaceSurvivesAPowerLoss) {
  const int file = open("journal-1");
  ASSERT_EQ(::posix_fallocate(file, 0, 3 * kPage), 0);
  write(file, 'a', 1);
  files.set_lying(true, 0);
  ASSERT_EQ(::fsync(file), 0);
  lose_power();
  EXPECT_EQ(content("journal-1"), std::string(3 * kPage, '\0'));
}

TEST_F(UnsyncedFilesTest, OtherFilesAreNotIntercepted) {
  write_fate = {EIO, false};
  const int file = open("lock.mdb");
  write(file, 'a', 0);
  EXPECT_EQ(::fsync(file), 0);
  EXPECT_EQ(content("lock.mdb"), std::string(kPage, 'a'));
  tests::TemporaryFolder elsewhere;
  const std::string path = elsewhere.path() / "data.mdb";
  descriptors.push_back(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  write(descriptors.back(), 'a', 0);
  EXPECT_EQ(::posix_fallocate(descriptors.back(), 0, 2 * kPage), 0);
}

TEST_F(UnsyncedFilesTest, ReportsTheConfiguredFreeSpace) {
  struct statvfs disk{};
  const std::string folder = std::filesystem::canonical(scratch.path());
  ASSERT_EQ(::statvfs(folder.c_str(), &disk), 0);
  EXPECT_EQ(disk.f_bavail * disk.f_frsize, std::uint64_t{10} << 20);
}

}  // namespace
