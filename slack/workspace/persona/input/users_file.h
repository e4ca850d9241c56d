// The users.json format, which onboards and exports pairs. See docs/reference/configuration.md.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "slack/workspace/persona/input/fields.h"

namespace slack::persona {

// At least one of the halves is not empty.
struct PairEntry {
  std::string name;
  std::string picture;

  bool operator==(const PairEntry&) const = default;
};

using UserEntry = std::map<std::string, PairEntry>;  // By result of parse_pair_key().

struct UsersFile {
  std::string team;  // Empty unless the file has a "team" or "team_id" member.
  std::map<std::string, UserEntry> users;

  bool operator==(const UsersFile&) const = default;
};

// Accepts {"lastUpdatedAt": ..., "users": {...}} or only the value of "users". An error refuses the
// whole file and names the user and the field.
[[nodiscard]] crdt::Result<UsersFile> parse_users_file(std::string_view text, Sources allowed);

// Returns the keys of all pairs whose emoji is not a standard one.
[[nodiscard]] std::set<std::string> custom_emoji_in(const UsersFile& file);

// Returns one user's object. Empty halves are omitted.
[[nodiscard]] nlohmann::json user_json(const UserEntry& entry);

}  // namespace slack::persona
