#include "node/cli/app/local_pictures.h"

#include <map>

#include "node/cli/app/persona_client.h"
#include "node/cli/common/progress.h"
#include "node/picture/convert.h"

namespace node::cli {
namespace {

using PairsByPath = std::map<std::string, std::vector<PairRef>>;

PairsByPath find_picture_files(const UsersFolder& folder, std::vector<PictureFailure>& failures) {
  PairsByPath files;
  for (const auto& [user, entry] : folder.file.users) {
    for (const auto& [emoji, pair] : entry) {
      const auto path = find_picture_file(folder.path, user, pair.picture);
      if (!path) {
        failures.push_back({{user, emoji}, path.error().message});
      } else if (!path->empty()) {
        files[*path].push_back({user, emoji});
      }
    }
  }
  return files;
}

crdt::Result<slack::Picture> convert_picture_file(const std::string& path) {
  const auto file = read_picture_file(path);
  if (!file) return file.error();
  auto picture = convert_picture(*file);
  if (!picture) return crdt::Error(path + ": " + picture.error().message);
  return picture;
}

}  // namespace

crdt::Result<LocalPictures> convert_local_pictures(const UsersFolder& folder, bool keep) {
  LocalPictures local;
  const PairsByPath files = find_picture_files(folder, local.failures);
  if (keep && !files.empty()) {
    auto spool = Spool::create();
    if (!spool) return spool.error();
    local.spool = std::move(*spool);
  }
  std::map<std::string, std::size_t> index_by_name;
  Progress progress("converting pictures");
  std::size_t done = 0;
  for (const auto& [path, pairs] : files) {
    const auto picture = convert_picture_file(path);
    progress.show(++done, files.size(), 0);
    if (!picture) {
      for (const PairRef& pair : pairs) local.failures.push_back({pair, picture.error().message});
      continue;
    }
    const auto [found, added] =
        index_by_name.emplace(stored_picture_name(picture->bytes), local.pictures.size());
    if (added) local.pictures.push_back({found->first, {}});
    std::vector<PairRef>& users = local.pictures[found->second].pairs;
    users.insert(users.end(), pairs.begin(), pairs.end());
    if (!added || !keep) continue;
    if (const auto written = local.spool->write(picture->bytes); !written) return written.error();
  }
  return local;
}

}  // namespace node::cli
