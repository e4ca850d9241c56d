// Applies one user's part of a followed file, and keeps the changes that others have made.
//
// User::followed holds what the file last said about each pair. A pair that still equals it belongs
// to the file. Any other pair was edited, and stays until the file changes its entry. After a
// partition, each half of a pair may come from another side, so it is compared with all siblings.
// Repeating a merge changes nothing.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "slack/workspace/persona/follow/picture_index.h"
#include "slack/workspace/persona/model/user.h"

namespace slack::persona {

// A pair whose picture has an error keeps its current one.
struct WantedPair {
  std::string name{};
  LocatedPicture picture{};
};

struct FileMerge {
  bool listed = false;                        // Whether the file has the user.
  std::map<std::string, WantedPair> pairs{};  // By emoji.
  bool connected = false;                     // Whether the user has a token.
  std::string request{};                      // A new id for the imports that this merge starts.
  crdt::WallTime now{};                       // Slack's time.
};

struct MergeResult {
  std::size_t changed = 0;              // Pairs.
  std::vector<std::string> left_out{};  // The emoji that would exceed kPairsMax.
};

MergeResult merge_file(const FileMerge& merge, User& user);

}  // namespace slack::persona
