#include "node/os/named_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <array>
#include <string>

#include "node/os/text_file.h"
#include "tests/support/process.h"

namespace {

// As in --token-file <(pass show muster).
TEST(NamedFile, ALineMayComeThroughAPipe) {
  std::array<int, 2> ends{};
  ASSERT_EQ(::pipe(ends.data()), 0);
  ASSERT_EQ(::write(ends[1], "secret \nmore\n", 13), 13);
  EXPECT_EQ(node::read_first_line("/dev/fd/" + std::to_string(ends[0])).value(), "secret");
  for (const int end : ends) ::close(end);
}

TEST(NamedFile, APipeCanBeReadTwice) {
  std::array<int, 2> ends{};
  ASSERT_EQ(::pipe(ends.data()), 0);
  ASSERT_EQ(::write(ends[1], "line", 4), 4);
  ::close(ends[1]);
  const auto file = node::open_to_read("/dev/fd/" + std::to_string(ends[0])).value();
  ::close(ends[0]);
  for (int time = 0; time < 2; ++time) {
    std::string line;
    std::getline(file.from_start(), line);
    EXPECT_EQ(line, "line");
  }
}

TEST(NamedFile, TheFirstLineSkipsBlankLinesAndPadding) {
  const tests::TemporaryFolder folder;
  const std::string path = folder.path() / "secret";
  ASSERT_TRUE(node::replace_file(path, "\uFEFF\r\n\n\u00A0secret \r\nmore"));
  EXPECT_EQ(node::read_first_line(path).value(), "secret");
  ASSERT_TRUE(node::replace_file(path, "\n\n"));
  EXPECT_EQ(node::read_first_line(path).value(), "");
  ASSERT_TRUE(node::replace_file(path, "'secret'"));
  EXPECT_EQ(node::read_first_line(path).error().message,
            path + ": the secret is in quotes; remove them");
}

TEST(NamedFile, IsReadFromItsStartAsOftenAsNeeded) {
  const tests::TemporaryFolder folder;
  const std::string path = folder.path() / "file";
  ASSERT_TRUE(node::write_new_file(path, "line"));
  const auto file = node::open_to_read(path).value();
  for (int time = 0; time < 2; ++time) {
    std::string line;
    std::getline(file.from_start(), line);
    EXPECT_EQ(line, "line");
  }
  EXPECT_THAT(node::open_to_read(path + "x").error().message,
              testing::EndsWith("No such file or directory"));
}

}  // namespace
