#include "node/disk/journal_file.h"

#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "tests/support/process.h"

namespace {

using crdt::Bytes;
using node::JournalFile;
using testing::HasSubstr;

constexpr std::size_t kPage = node::JournalStorage::kPageBytes;

class JournalFileTest : public testing::Test {
 protected:
  [[nodiscard]] std::string path_of(std::uint64_t identity) const {
    char name[32];
    std::snprintf(name, sizeof name, "journal-%016llx", static_cast<unsigned long long>(identity));
    return folder.path() / name;
  }

  tests::TemporaryFolder folder;
  JournalFile opened_file{folder.path()};
};

TEST_F(JournalFileTest, KeepsWrittenPagesAcrossAReopen) {
  const auto identity = opened_file.make();
  ASSERT_TRUE(identity) << identity.error().message;
  ASSERT_TRUE(opened_file.write(3, Bytes(2 * kPage, 'x')));
  ASSERT_TRUE(opened_file.sync());
  for (const auto access : {JournalFile::Access::kOwner, JournalFile::Access::kConcurrentReader}) {
    JournalFile again(folder.path(), access);
    ASSERT_TRUE(again.open(*identity));
    const auto read = again.read(2, 4);
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(*read, Bytes(kPage, '\0') + Bytes(2 * kPage, 'x') + Bytes(kPage, '\0'));
  }
}

TEST_F(JournalFileTest, IsFullyAllocatedAtCreation) {
  const auto identity = opened_file.make();
  ASSERT_TRUE(identity);
  EXPECT_EQ(std::filesystem::file_size(path_of(*identity)), JournalFile::kPages * kPage);
}

// Returns the first slot that is allocated but unwritten, or the end if the file system cannot
// tell.
std::size_t first_allocated(const std::string& path, std::size_t from) {
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  const off_t hole = ::lseek(file, static_cast<off_t>(from * kPage), SEEK_HOLE);
  ::close(file);
  return static_cast<std::size_t>(hole) / kPage;
}

// Syncing the first write to a page also commits the file system's own journal.
TEST_F(JournalFileTest, FillsPagesAheadOfWritesEvenAfterARestart) {
  const auto identity = opened_file.make();
  ASSERT_TRUE(identity);
  ASSERT_TRUE(opened_file.write(1, Bytes(kPage, 'x')));
  ASSERT_TRUE(opened_file.sync());
  const std::size_t filled = first_allocated(path_of(*identity), 1);
  if (filled == JournalFile::kPages) GTEST_SKIP() << "this file system tells no holes";
  EXPECT_GT(filled, 3);
  JournalFile again(folder.path());
  ASSERT_TRUE(again.open(*identity));
  ASSERT_TRUE(again.write(filled - 1, Bytes(2 * kPage, 'y')));
  ASSERT_TRUE(again.sync());
  EXPECT_GT(first_allocated(path_of(*identity), 1), filled + 3);
  EXPECT_EQ(*again.read(filled - 1, 3), Bytes(2 * kPage, 'y') + Bytes(kPage, '\0'));
}

TEST_F(JournalFileTest, PagesAreFilledBetweenCommitsBeforeOneNeedsThem) {
  const auto identity = opened_file.make();
  ASSERT_TRUE(identity);
  opened_file.zero_ahead();
  const std::size_t filled = first_allocated(path_of(*identity), 0);
  if (filled == JournalFile::kPages) GTEST_SKIP() << "this file system tells no holes";
  for (std::size_t slot = 0; slot < 10 * filled; ++slot) {
    ASSERT_TRUE(opened_file.write(slot, Bytes(kPage, 'x')));
    ASSERT_TRUE(opened_file.sync());
    ASSERT_GT(first_allocated(path_of(*identity), 0), slot + 1) << "the next commit would wait";
    opened_file.zero_ahead();
  }
  EXPECT_LT(first_allocated(path_of(*identity), 0), 16 * filled) << "more than is needed soon";
  EXPECT_EQ(*opened_file.read(10 * filled - 1, 2), Bytes(kPage, 'x') + Bytes(kPage, '\0'));
}

TEST_F(JournalFileTest, AnExistingSmallerFileKeepsItsSize) {
  const auto identity = opened_file.make();
  ASSERT_TRUE(identity);
  std::filesystem::resize_file(path_of(*identity), JournalFile::kLegacyPages * kPage);
  ASSERT_TRUE(opened_file.open(*identity));
  EXPECT_EQ(opened_file.pages(), JournalFile::kLegacyPages);
  ASSERT_TRUE(opened_file.make());
  EXPECT_EQ(opened_file.pages(), JournalFile::kPages);
}

TEST_F(JournalFileTest, ANewFileKeepsOlderOnesUntilTheyAreRemoved) {
  const auto first = opened_file.make();
  ASSERT_TRUE(first);
  ASSERT_TRUE(opened_file.write(0, Bytes(kPage, 'x')));
  const auto second = opened_file.make();
  ASSERT_TRUE(second);
  EXPECT_NE(*first, *second);
  EXPECT_TRUE(std::filesystem::exists(path_of(*first)));
  EXPECT_EQ(*opened_file.read(0, 1), Bytes(kPage, '\0'));
  std::ofstream(folder.path() / "data.mdb") << "the store";
  opened_file.remove_others();
  EXPECT_FALSE(std::filesystem::exists(path_of(*first)));
  EXPECT_TRUE(std::filesystem::exists(path_of(*second)));
  EXPECT_TRUE(std::filesystem::exists(folder.path() / "data.mdb"));
}

TEST_F(JournalFileTest, AFileThatTheStoreNeverAdoptedIsReused) {
  const std::uint64_t current = opened_file.make().value();
  const std::uint64_t abandoned = opened_file.make().value();
  EXPECT_NE(abandoned, current);
  for (int failed_commits = 0; failed_commits < 3; ++failed_commits) {
    ASSERT_TRUE(opened_file.open(current));
    EXPECT_EQ(opened_file.make().value(), abandoned);
  }
  ASSERT_TRUE(opened_file.write(0, Bytes(kPage, 'x')));
  ASSERT_TRUE(opened_file.open(current));
  EXPECT_NE(opened_file.make().value(), abandoned);
}

TEST_F(JournalFileTest, AMissingOrTruncatedFileIsNamedInTheError) {
  const auto identity = opened_file.make();
  ASSERT_TRUE(identity);
  std::filesystem::resize_file(path_of(*identity), kPage);
  const auto cut = opened_file.open(*identity);
  ASSERT_FALSE(cut);
  EXPECT_THAT(cut.error().message, HasSubstr(path_of(*identity)));
  opened_file.remove();
  const auto missing = opened_file.open(*identity);
  ASSERT_FALSE(missing);
  EXPECT_THAT(missing.error().message, HasSubstr("No such file"));
}

TEST_F(JournalFileTest, ReportsWhyAFileCannotBeCreated) {
  JournalFile nowhere(folder.path() / "not there");
  const auto made = nowhere.make();
  ASSERT_FALSE(made);
  EXPECT_THAT(made.error().message, HasSubstr("No such file"));
}

}  // namespace
