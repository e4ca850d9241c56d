// A run's folder must be removed however the run ends.
#include "simulation/disk/run_folder.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

namespace {

using simulation::RunFolder;

TEST(RunFolder, IsRemovedWithItsContentsAfterTheRun) {
  std::string path;
  {
    const RunFolder folder;
    path = folder.path();
    std::filesystem::create_directory(path + "/a");
    std::ofstream(path + "/a/data.mdb") << "rows";
  }
  EXPECT_FALSE(std::filesystem::exists(path));
}

TEST(RunFolder, CanBeRemovedAfterItsProcessDied) {
  const RunFolder folder;
  RunFolder::remove(::getpid());
  EXPECT_FALSE(std::filesystem::exists(folder.path()));
}

TEST(RunFolder, ReplacesALeftoverFolderWithTheSameProcessId) {
  const RunFolder left;
  std::ofstream(left.path() + "/data.mdb") << "rows";
  const RunFolder folder;
  EXPECT_TRUE(std::filesystem::is_empty(folder.path()));
}

}  // namespace
