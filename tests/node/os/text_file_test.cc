#include "node/os/text_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include "tests/support/process.h"

namespace {

using testing::HasSubstr;

// Reading a pipe without a writer would block forever.
TEST(TextFile, APipeInThePlaceOfAFileIsRefusedAtOnce) {
  const tests::TemporaryFolder folder;
  const std::string pipe = folder.path() / "config.json";
  ASSERT_EQ(::mkfifo(pipe.c_str(), 0600), 0);
  for (const std::string& path : {pipe, std::string("/dev/zero"), folder.path().string()}) {
    EXPECT_THAT(node::read_text_file(path).error().message, HasSubstr("it is not a regular file"));
  }
}

}  // namespace
