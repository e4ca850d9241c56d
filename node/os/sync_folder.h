// Makes durable which files a folder holds.
#pragma once

#include <filesystem>
#include <string>

namespace node {

// 0, or what the system says.
[[nodiscard]] int sync_folder(const std::filesystem::path& folder);

// Gives a synced file its name, durably; EEXIST where that is taken. 0, or what the system says.
[[nodiscard]] int publish_file(const std::string& unfinished, const std::string& path);

}  // namespace node
