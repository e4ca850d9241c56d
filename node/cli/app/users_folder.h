// The folder layout for onboarding and export: users.json beside <user>/<uuid>.png.
#pragma once

#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "slack/workspace/persona/input/users_file.h"

namespace node::cli {

inline constexpr std::string_view kUsersFileName = "users.json";
inline constexpr std::size_t kUsersFileBytesMax = 64'000'000;  // Several hundred thousand pairs.

struct UsersFolder {
  slack::persona::UsersFile file;
  std::filesystem::path path;  // Pictures are relative to it. Empty for the current folder.
};

// `source` is a file, a folder that contains users.json, or "-" for standard input.
[[nodiscard]] crdt::Result<UsersFolder> read_users_folder(const std::string& source);

// Returns the path of a pair's picture, or an empty string if the picture is not local: a stored
// picture, or a URL without a copy in `folder`.
[[nodiscard]] crdt::Result<std::string> find_picture_file(const std::filesystem::path& folder,
                                                          const std::string& user,
                                                          const std::string& picture);

[[nodiscard]] crdt::Result<std::string> read_picture_file(const std::string& path);

// Returns "<uuid>.png" or "<uuid>.jpg". The UUID depends only on `bytes`.
[[nodiscard]] std::string picture_file_name(std::string_view bytes);

}  // namespace node::cli
