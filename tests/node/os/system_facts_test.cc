#include "node/os/system_facts.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "tests/support/process.h"

namespace {

TEST(FilesystemType, ComesFromTheKernelsMountTable) {
  EXPECT_EQ(node::filesystem_type_of("/proc/self"), "proc");
  EXPECT_EQ(node::filesystem_type_of("/proc", "/no/such/table"), "");
}

TEST(FilesystemType, IsThatOfTheInnermostMountAfterFollowingLinks) {
  const tests::TemporaryFolder folder;
  const std::string root = std::filesystem::canonical(folder.path());
  std::ofstream(root + "/mounts") << "/dev/sdb " << root << "/net xfs rw 0 0\n"
                                  << "nas:/x " << root << "/net nfs4 rw 0 0\n"
                                  << "/dev/sdc " << root << "/net/local btrfs rw 0 0\n"
                                  << "u@h: " << root << "/my\\040share fuse.sshfs rw 0 0\n"
                                  << "/dev/sda / ext4 rw 0 0\n";
  std::filesystem::create_directory(root + "/net");
  std::filesystem::create_directory_symlink(root + "/net", root + "/link");
  const auto type_of = [&](const char* path) {
    return node::filesystem_type_of(root + path, root + "/mounts");
  };
  EXPECT_EQ(type_of("/net"), "nfs4");
  EXPECT_EQ(type_of("/link/not/created/yet"), "nfs4");
  EXPECT_EQ(type_of("/net/local/store"), "btrfs");
  EXPECT_EQ(type_of("/my share/store"), "fuse.sshfs");
  EXPECT_EQ(type_of("/network"), "ext4");
}

}  // namespace
