// Makes changes to a directory's entries durable.
#pragma once

#include <filesystem>
#include <string>

namespace node {

// Returns 0 or an errno.
[[nodiscard]] int sync_folder(const std::filesystem::path& folder);

// Durably renames a synced file to `path`. Returns 0 or an errno, which is EEXIST if `path` exists.
[[nodiscard]] int publish_file(const std::string& unfinished, const std::string& path);

}  // namespace node
