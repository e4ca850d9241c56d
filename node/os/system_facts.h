// Queries the kernel about this process and its disks, for SystemFacts.
#pragma once

#include <cstdint>
#include <string>

namespace node {

struct DiskSpace {
  std::uint64_t free_bytes = 0;  // Available to this user.
  std::uint64_t bytes = 0;
};

// These return zero if the kernel does not report the value.
[[nodiscard]] DiskSpace disk_space_of(const std::string& folder);
[[nodiscard]] std::uint64_t open_descriptors();
[[nodiscard]] std::uint64_t descriptors_allowed();
[[nodiscard]] std::uint64_t resident_anonymous_bytes();

// Returns the type of the filesystem that holds `path`, such as "ext4" or "fuse.sshfs", or "" if it
// is unknown. `path` need not exist yet. `mount_table` is a file in the format of fstab(5).
[[nodiscard]] std::string filesystem_type_of(const std::string& path,
                                             const std::string& mount_table = "/proc/self/mounts");

}  // namespace node
