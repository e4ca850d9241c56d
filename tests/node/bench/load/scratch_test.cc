// Benchmarks leave no files behind. The next run removes those of a killed one.
#include "node/bench/load/scratch.h"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>

namespace {

namespace fs = std::filesystem;
using node::bench::ScratchFolder;

// Returns the id of a process that has exited.
pid_t gone() {
  const pid_t child = ::fork();
  if (child == 0) ::_exit(0);
  ::waitpid(child, nullptr, 0);
  return child;
}

TEST(BenchScratch, RemovesOnlyTheFoldersOfDeadBenchmarks) {
  // Avoids the temporary folder, which may be in memory, where benchmarks refuse to run.
  const fs::path base = fs::current_path() / ("scratch-" + std::to_string(::getpid()));
  fs::remove_all(base);
  const std::string stale = "muster-bench-" + std::to_string(gone()) + "-abcdef";
  const std::string busy = "muster-bench-" + std::to_string(::getpid()) + "-abcdef";
  for (const std::string& name : {stale, busy, std::string("muster-bench-kept-abcdef"),
                                  std::string("muster-bench-1"), std::string("another")}) {
    fs::create_directories(base / name / "store");
  }
  fs::path own;
  {
    const auto made = ScratchFolder::make(base.string(), false);
    ASSERT_TRUE(made) << made.error().message;
    own = (*made)->path();
    EXPECT_TRUE(fs::exists(own));
    EXPECT_FALSE(fs::exists(base / stale));
    for (const char* kept : {"muster-bench-kept-abcdef", "muster-bench-1", "another"}) {
      EXPECT_TRUE(fs::exists(base / kept)) << kept;
    }
    EXPECT_TRUE(fs::exists(base / busy));
  }
  EXPECT_FALSE(fs::exists(own));
  fs::remove_all(base);
}

}  // namespace
