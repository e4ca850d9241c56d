#include "slack/workspace/persona/input/picture_paths.h"

#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/workspace/persona/input/fields.h"

namespace slack::persona {
namespace {

// Returns the path of an s3:// link or of an AWS URL, and an empty string for other URLs.
std::string s3_link_path(std::string_view url) {
  const bool native = url.starts_with("s3://");
  if (!native) url = url.substr(0, url.find_first_of("?#"));
  const std::size_t slash = url.find('/', url.find("://") + 3);
  if (slash == std::string_view::npos) return {};
  if (!native && !url.substr(0, slash).ends_with(".amazonaws.com")) return {};
  return std::string(url.substr(slash + 1));
}

// The folder may be a copy of any prefix of the bucket, so leading parts of the key are optional.
// The file's own folder is not: different users may have files of the same name.
std::vector<std::string> copies_of_object(std::string key) {
  std::vector<std::string> paths;
  while (!key.empty()) {
    paths.push_back(key.substr(std::min(key.find_first_not_of('/'), key.size())));
    if (std::ranges::count(key, '/') < 2) break;
    key.erase(0, key.find('/') + 1);
  }
  return paths;
}

}  // namespace

bool is_picture_file(std::string_view picture) {
  return !parse_picture_source(picture, Sources::kOperator);
}

std::vector<std::string> picture_paths(const std::string& user, const std::string& picture) {
  if (is_picture_file(picture)) {
    std::string name = picture;
    std::ranges::replace(name, '\\', '/');
    if (name.starts_with('/')) return {name};
    return {user + '/' + name, to_lower(user) + '/' + name, name};
  }
  if (!picture.contains("://")) return {};
  return copies_of_object(s3_link_path(picture));
}

}  // namespace slack::persona
