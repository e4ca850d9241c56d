// Findings about the store, its disk, and backups and exports to S3.
#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "node/findings/finding.h"

namespace node {

[[nodiscard]] Findings check_storage(const nlohmann::json& status);

// Reports a full or nearly full disk. `bytes` is 0 if the size is unknown.
[[nodiscard]] Findings check_disk(std::uint64_t free_bytes, std::uint64_t bytes,
                                  std::uint64_t reserve_bytes, const std::string& folder);

// Reports a network filesystem. `type` is the name in the mount table, such as "fuse.sshfs".
[[nodiscard]] Findings check_filesystem(std::string_view type, const std::string& folder);

// Reports a limit on open files that is too low for limits.connections. `allowed` is 0 if unknown.
[[nodiscard]] Findings check_descriptors(std::uint64_t used, std::uint64_t allowed,
                                         std::uint64_t connections_max);

}  // namespace node
