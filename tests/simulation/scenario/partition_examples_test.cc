// The scenarios that docs/design/consistency.md cites for its promise and its limits.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "tests/support/places.h"
#include "tests/support/process.h"

namespace {

TEST(PartitionExamples, AllPass) {
  std::size_t count = 0;
  for (const auto& file : std::filesystem::directory_iterator(tests::source_dir() +
                                                              "/simulation/examples/partitions")) {
    if (file.path().extension() != ".txt") continue;
    tests::Process run({tests::muster_binary() + "-sim", "--scenario", file.path()});
    EXPECT_EQ(run.finish(), 0) << file.path() << '\n' << run.output();
    EXPECT_THAT(run.output(), testing::HasSubstr("\nexpect")) << file.path();
    ++count;
  }
  EXPECT_GT(count, 0);
}

}  // namespace
