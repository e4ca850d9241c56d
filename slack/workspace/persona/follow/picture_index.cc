#include "slack/workspace/persona/follow/picture_index.h"

#include <algorithm>

#include "crdt/base/check.h"
#include "slack/base/text/typed_text.h"
#include "slack/workspace/persona/input/picture_paths.h"

namespace slack::persona {
namespace {

constexpr std::string_view kS3Scheme = "s3://";

// Resolves ".", ".." and repeated slashes in `path`, as a file system would.
std::string key_below(std::string folder, std::string_view path) {
  while (true) {
    const std::size_t slash = path.find('/');
    if (slash == std::string_view::npos) return folder.append(path);
    const std::string_view part = path.substr(0, slash);
    if (part == ".." && !folder.empty()) {
      folder.pop_back();
      folder.erase(folder.rfind('/') + 1);
    } else if (!part.empty() && part != "." && part != "..") {
      folder.append(part).append("/");
    }
    path.remove_prefix(slash + 1);
  }
}

// Returns a valid key that sorts shortly before `key`.
std::string without_last_character(std::string key) {
  while (!key.empty() && (static_cast<unsigned char>(key.back()) & 0xC0) == 0x80) key.pop_back();
  if (!key.empty()) key.pop_back();
  return key;
}

std::string common_folder(const std::string& first, const std::string& last) {
  const std::string shared(first.begin(), std::ranges::mismatch(first, last).in1);
  return shared.substr(0, shared.rfind('/') + 1);
}

}  // namespace

PictureIndex::PictureIndex(FollowSource source, const UsersFile& file)
    : source_(std::move(source)) {
  for (const auto& [user, entry] : file.users) {
    for (const auto& [emoji, pair] : entry) {
      for (auto& [area, stem] : places(user, pair.picture))
        areas_[area].stems.insert(std::move(stem));
    }
  }
}

std::vector<std::pair<PictureIndex::AreaName, std::string>> PictureIndex::places(
    const std::string& user, const std::string& picture) const {
  const std::string folder = source_.folder();
  std::vector<std::pair<AreaName, std::string>> found;
  const auto add = [&](const std::string& bucket, const std::string& key) {
    if (!key.empty())
      found.emplace_back(AreaName{bucket, bucket == source_.bucket && key.starts_with(folder)},
                         key);
  };
  if (picture.starts_with(kS3Scheme)) {
    const std::size_t slash = picture.find('/', kS3Scheme.size());
    add(picture.substr(kS3Scheme.size(), slash - kS3Scheme.size()), picture.substr(slash + 1));
  } else {
    for (const std::string& path : picture_paths(user, picture))
      add(source_.bucket, key_below(folder, path));
  }
  return found;
}

// The keys of a stem sort before the stem with a slash, because a dot does.
const std::string* PictureIndex::Area::next_stem() const {
  for (std::size_t size = 1; size <= listed_to.size(); ++size) {
    if (size < listed_to.size() && static_cast<unsigned char>(listed_to[size]) >= '/') continue;
    if (const auto open = stems.find(listed_to.substr(0, size)); open != stems.end()) return &*open;
  }
  const auto later = stems.upper_bound(listed_to);
  return later == stems.end() ? nullptr : &*later;
}

void PictureIndex::restart() {
  for (auto& [name, area] : areas_) {
    area.listed_to.clear();
    area.done = false;
    area.found = {};
  }
}

std::optional<BucketRead> PictureIndex::next_read() const {
  for (const auto& [name, area] : areas_) {
    if (area.done) continue;
    const std::string prefix = common_folder(*area.stems.begin(), *area.stems.rbegin());
    return BucketRead{name.first, prefix, "",
                      std::max(area.listed_to, without_last_character(*area.next_stem()))};
  }
  return std::nullopt;
}

PictureIndex::Area& PictureIndex::current() {
  const auto open = std::ranges::find_if(areas_, [](const auto& one) { return !one.second.done; });
  CHECK(open != areas_.end());
  return open->second;
}

void PictureIndex::add(const HttpResult& page) {
  Area& area = current();
  for (const auto& [key, etag] : page.objects) {
    if (area.stems.contains(key) || area.stems.contains(key.substr(0, key.rfind('.'))))
      area.found.etags[key] = etag;
    area.listed_to = std::max(area.listed_to, key);
  }
  area.done = !page.truncated || area.next_stem() == nullptr;
}

void PictureIndex::refuse(const std::string& error) {
  Area& area = current();
  area.found = {{}, error};
  area.done = true;
}

bool PictureIndex::take_change() {
  bool changed = false;
  for (auto& [name, area] : areas_) {
    if (area.found == area.previous) continue;
    area.previous = area.found;
    changed = true;
  }
  return changed;
}

LocatedPicture PictureIndex::locate(const std::string& user, const std::string& picture) const {
  const auto candidates = places(user, picture);
  const auto url_of = [](const AreaName& area, const std::string& key) {
    return std::string(kS3Scheme).append(area.first).append("/").append(key);
  };
  for (const auto& [name, stem] : candidates) {
    const Found& found = areas_.at(name).found;
    if (!found.error.empty()) {
      return {.error = "cannot list the bucket " + name.first + ": " + found.error};
    }
    for (const std::string_view extension : kPictureExtensions) {
      const auto object = found.etags.find(std::string(stem).append(extension));
      if (object != found.etags.end()) return {url_of(name, object->first), object->second};
    }
  }
  if (picture.starts_with(kS3Scheme)) return {.error = picture + " does not exist"};
  if (!is_picture_file(picture)) return {picture};
  const std::string folder = url_of({source_.bucket, true}, source_.folder());
  return {.error = "there is no picture " + quote_typed(picture) + " in " + folder + user +
                   "/ or " + folder};
}

}  // namespace slack::persona
