#include "node/os/system_facts.h"

#include <mntent.h>
#include <sys/resource.h>
#include <sys/statvfs.h>

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <vector>

namespace node {

DiskSpace disk_space_of(const std::string& folder) {
  struct statvfs disk{};
  if (::statvfs(folder.c_str(), &disk) != 0) return {};
  return {std::uint64_t{disk.f_bavail} * disk.f_frsize,
          std::uint64_t{disk.f_blocks} * disk.f_frsize};
}

std::uint64_t open_descriptors() {
  std::error_code error;
  std::uint64_t count = 0;
  for (std::filesystem::directory_iterator it("/proc/self/fd", error), end; it != end && !error;
       it.increment(error)) {
    ++count;
  }
  return count;
}

std::uint64_t descriptors_allowed() {
  rlimit limit{};
  return ::getrlimit(RLIMIT_NOFILE, &limit) == 0 ? limit.rlim_cur : 0;
}

std::uint64_t resident_anonymous_bytes() {
  std::ifstream status("/proc/self/status");
  std::string name;
  while (status >> name) {
    std::uint64_t kibibytes = 0;
    if (name == "RssAnon:" && status >> kibibytes) return kibibytes << 10;
    std::getline(status, name);
  }
  return 0;
}

// statfs() would not do: it reports one type for all FUSE filesystems.
std::string filesystem_type_of(const std::string& path, const std::string& mount_table) {
  constexpr int kMountLineBytesMax = 16 << 10;  // Only the options of a longer line are cut off.
  std::error_code error;
  const auto absolute = std::filesystem::absolute(path, error);
  const std::string target = std::filesystem::weakly_canonical(absolute, error).string() + "/";
  std::FILE* table = error ? nullptr : ::setmntent(mount_table.c_str(), "re");
  if (table == nullptr) return {};
  std::string type;
  std::size_t longest = 0;
  std::vector<char> line(kMountLineBytesMax);
  for (mntent mount{}; ::getmntent_r(table, &mount, line.data(), kMountLineBytesMax) != nullptr;) {
    std::string point = mount.mnt_dir;
    if (!point.ends_with('/')) point += '/';
    // A later mount on the same point hides the earlier one.
    if (!target.starts_with(point) || point.size() < longest) continue;
    longest = point.size();
    type = mount.mnt_type;
  }
  ::endmntent(table);
  return type;
}

}  // namespace node
