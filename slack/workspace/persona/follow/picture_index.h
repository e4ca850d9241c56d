// Finds the objects and ETags of a followed file's pictures. Performs no I/O.
//
// A listing returns 1,000 ETags per request. Each request starts at the next wanted key, so logs
// and backups in the same bucket cost at most one page for each gap between wanted keys.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "slack/workspace/persona/follow/source.h"
#include "slack/workspace/persona/input/users_file.h"

namespace slack::persona {

struct LocatedPicture {
  std::string url{};
  std::string etag{};   // Empty for a picture that is not in a bucket.
  std::string error{};  // Why it was not found.
};

class PictureIndex {
 public:
  PictureIndex(FollowSource source, const UsersFile& file);

  // A round of listings is restart(), then add() or refuse() for each next_read().
  void restart();
  [[nodiscard]] std::optional<BucketRead> next_read() const;
  void add(const HttpResult& page);
  void refuse(const std::string& error);
  // Whether the round found other objects or errors than the last call saw.
  [[nodiscard]] bool take_change();

  // REQUIRES a complete round, and a picture of the file.
  [[nodiscard]] LocatedPicture locate(const std::string& user, const std::string& picture) const;

 private:
  // A bucket, and whether the keys are in the file's folder. A policy may allow listing only that.
  using AreaName = std::pair<std::string, bool>;

  struct Found {
    std::map<std::string, std::string> etags;  // By key.
    std::string error;

    bool operator==(const Found&) const = default;
  };

  struct Area {
    std::set<std::string> stems;  // Wanted keys, which may lack an extension.
    std::string listed_to;
    bool done = false;
    Found found;
    Found previous;

    // Returns the first stem that may have objects after `listed_to`.
    [[nodiscard]] const std::string* next_stem() const;
  };

  [[nodiscard]] std::vector<std::pair<AreaName, std::string>> places(
      const std::string& user, const std::string& picture) const;
  [[nodiscard]] Area& current();

  FollowSource source_;
  std::map<AreaName, Area> areas_;
};

}  // namespace slack::persona
