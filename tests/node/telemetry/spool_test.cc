#include "node/telemetry/spool.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/node/telemetry/spool_files.h"
#include "tests/support/process.h"

namespace {

using node::Spool;
using testing::ElementsAre;
using testing::HasSubstr;

class SpoolTest : public testing::Test {
 protected:
  // A line that fills one of the four segments.
  static std::string line(char c) { return std::string(4'000, c) + "\n"; }

  // The first character after the header of each segment.
  [[nodiscard]] std::string initials() const {
    std::string out;
    for (const std::string& text : tests::spool_files(options.dir)) out += text.at(2);
    return out;
  }

  tests::TemporaryFolder folder;
  Spool::Options options{folder.path() / "spool/metrics", ".csv", "h\n", 16 << 10};
};

TEST_F(SpoolTest, ARestartClosesTheSegmentAndKeepsIt) {
  {
    Spool spool(options);
    spool.append("1\n");
    spool.append("2\n");
    EXPECT_FALSE(spool.oldest_closed());
  }
  Spool spool(options);
  spool.append("3\n");
  EXPECT_THAT(tests::spool_files(options.dir), ElementsAre("h\n1\n2\n", "h\n3\n"));
  EXPECT_EQ(spool.disk_bytes(), 8'192U);
  ASSERT_TRUE(spool.remove_oldest());
  EXPECT_THAT(tests::spool_files(options.dir), ElementsAre("h\n3\n"));
}

TEST_F(SpoolTest, DropsAndCountsNewLinesUntilThereIsRoom) {
  Spool spool(options);
  for (const char c : std::string("abcde")) spool.append(line(c));
  spool.append("x\ny\n");
  EXPECT_EQ(initials(), "abcd");
  EXPECT_EQ(spool.dropped_lines(), 3U);
  EXPECT_THAT(spool.error(), HasSubstr("spool.max_bytes"));
  ASSERT_TRUE(spool.remove_oldest());
  spool.append(line('f'));
  EXPECT_EQ(initials(), "bcdf");
  EXPECT_EQ(spool.error(), "");
}

TEST_F(SpoolTest, RotationDeletesOnlyItsOwnOldestFiles) {
  options.when_full = Spool::WhenFull::kDeleteOldest;
  std::filesystem::create_directories(options.dir);
  node::write_new_file(options.dir / "1-notes.csv", "h\n!").value();
  for (const char c : std::string("abcdef")) Spool(options).append(line(c));
  EXPECT_EQ(initials(), "!cdef");
}

TEST_F(SpoolTest, DropsAnEntryLargerThanASegment) {
  Spool spool(options);
  spool.append(line('a') + line('b'));
  EXPECT_EQ(spool.dropped_lines(), 2U);
  EXPECT_EQ(spool.disk_bytes(), 0U);
}

TEST_F(SpoolTest, RecoversFromAnUnwritableDirectory) {
  node::write_new_file(folder.path() / "spool", "a file").value();
  Spool spool(options);
  spool.append("a\n");
  EXPECT_THAT(spool.error(), HasSubstr("cannot write to " + options.dir.string()));
  std::filesystem::remove(folder.path() / "spool");
  spool.append("b\n");
  EXPECT_EQ(initials(), "b");
  EXPECT_EQ(spool.dropped_lines(), 1U);
}

}  // namespace
