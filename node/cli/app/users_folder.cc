#include "node/cli/app/users_folder.h"

#include <array>
#include <iostream>
#include <vector>

#include "node/cli/app/persona_client.h"
#include "node/os/named_file.h"
#include "slack/workspace/feature/picture.h"
#include "slack/workspace/persona/input/picture_paths.h"

namespace node::cli {
namespace {

namespace fs = std::filesystem;

crdt::Result<std::string> read_bounded(std::istream& in, const std::string& name,
                                       std::size_t bytes_max) {
  std::string bytes;
  std::array<char, 64 << 10> block{};
  while (in && bytes.size() <= bytes_max) {
    in.read(block.data(), block.size());
    bytes.append(block.data(), static_cast<std::size_t>(in.gcount()));
  }
  if (in.bad()) return crdt::Error("cannot read " + name);
  if (bytes.size() <= bytes_max) return bytes;
  return crdt::Error(name + " is larger than " + std::to_string(bytes_max / 1'000'000) + " MB");
}

crdt::Result<std::string> read_bounded(const std::string& path, std::size_t bytes_max) {
  const auto file = open_to_read(path);
  if (!file) return file.error();
  return read_bounded(*file->in, path, bytes_max);
}

std::string first_picture_file(const fs::path& folder, const std::vector<std::string>& candidates) {
  for (const std::string& candidate : candidates) {
    for (const std::string_view extension : slack::persona::kPictureExtensions) {
      std::string path = (folder / candidate).string().append(extension);
      std::error_code error;
      // Reading an inaccessible file reports the real cause.
      if (fs::is_regular_file(path, error) || error == std::errc::permission_denied) return path;
    }
  }
  return {};
}

}  // namespace

crdt::Result<UsersFolder> read_users_folder(const std::string& source) {
  const bool piped = source == "-";
  fs::path path = source;
  if (std::error_code ignored; !piped && fs::is_directory(path, ignored)) {
    path /= kUsersFileName;
    for (const char* extension : {"yaml", "yml"}) {
      const fs::path other = fs::path(path).replace_extension(extension);
      if (!fs::exists(path, ignored) && fs::exists(other, ignored)) path = other;
    }
  }
  const std::string name = piped ? "standard input" : path.string();
  const auto text = piped ? read_bounded(std::cin, name, kUsersFileBytesMax)
                          : read_bounded(name, kUsersFileBytesMax);
  if (!text) return text.error();
  auto file = slack::persona::parse_users_file(*text, slack::persona::Sources::kFiles);
  if (!file) return crdt::Error(name + ": " + file.error().message);
  return UsersFolder{std::move(*file), path.parent_path()};
}

crdt::Result<std::string> find_picture_file(const fs::path& folder, const std::string& user,
                                            const std::string& picture) {
  std::string found = first_picture_file(folder, slack::persona::picture_paths(user, picture));
  if (found.empty() && slack::persona::is_picture_file(picture)) {
    return crdt::Error("no file \"" + picture + "\" in " + (folder / user).string() + " or " +
                       (folder.empty() ? "the current folder" : folder.string()));
  }
  return found;
}

crdt::Result<std::string> read_picture_file(const std::string& path) {
  return read_bounded(path, slack::kPictureInputBytesMax);
}

std::string picture_file_name(std::string_view bytes) {
  const std::string hash = stored_picture_name(bytes);
  auto digit = hash.begin() + slack::persona::kStoredScheme.size();
  std::string name = "xxxxxxxx-xxxx-8xxx-8xxx-xxxxxxxxxxxx";  // Version 8: a custom UUID.
  for (char& c : name) {
    if (c == 'x') c = *digit++;
  }
  return name + (slack::picture_media_type(bytes) == "image/png" ? ".png" : ".jpg");
}

}  // namespace node::cli
