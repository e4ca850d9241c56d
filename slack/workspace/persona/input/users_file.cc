#include "slack/workspace/persona/input/users_file.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>
#include <vector>

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/value_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/workspace/persona/input/emoji.h"

namespace slack::persona {
namespace {

// Errors name their place as, for example: user U1, emoji :x:, field "name".

std::string folded_key(std::string_view key) { return to_lower(trim_typed(key)); }

std::string string_or_empty(const ValueReader& value) {
  if (value.json().is_string()) return value.json().get<std::string>();
  if (value.present()) value.fail_type("a string");
  return {};
}

// Detects members of one object whose keys have the same canonical form.
class DistinctKeys {
 public:
  void add(const ValueReader& value, const std::string& canonical, const std::string& key) {
    const auto [first, added] = spellings_.emplace(canonical, key);
    if (added) return;
    value.fail("appears twice, as " + quote_typed(first->second) + " and " + quote_typed(key));
  }

 private:
  std::map<std::string, std::string> spellings_;
};

PairEntry read_pair_entry(const ValueReader& object, Sources allowed) {
  if (!object.json().is_object()) object.fail_type(R"(an object with "name" or "picture")");
  PairEntry pair;
  DistinctKeys fields;
  for (const std::string& key : object.keys()) {
    const std::string name = folded_key(key);
    const ValueReader field = object[key].named(object.path() + ", field " + quote_typed(key));
    if (name != "name" && name != "picture") {
      field.fail(R"(unknown field; expected "name" or "picture")");
    }
    fields.add(field, name, key);
    const std::string text = string_or_empty(field);
    auto value = name == "name" ? parse_display_name(text) : parse_picture_source(text, allowed);
    if (!value) field.fail(value.error().message);
    if (field.failed()) break;
    (name == "name" ? pair.name : pair.picture) = std::move(*value);
  }
  if (pair == PairEntry{}) object.fail(R"(needs a "name", a "picture" or both)");
  return pair;
}

UserEntry read_user_entry(const ValueReader& user, Sources allowed) {
  if (user.present() && !user.json().is_object()) user.fail_type("an object with emoji as keys");
  if (user.json().size() > kPairsMax) {
    user.fail("has " + std::to_string(user.json().size()) + " pairs; the limit is " +
              std::to_string(kPairsMax));
  }
  UserEntry entry;
  DistinctKeys emoji;
  for (const std::string& key : user.keys()) {
    const auto canonical = parse_pair_key(key);
    if (!canonical) user.fail(canonical.error().message);
    if (user.failed()) break;
    const ValueReader pair = user[key].named(user.path() + ", emoji " + *canonical);
    emoji.add(pair, *canonical, key);
    entry.emplace(*canonical, read_pair_entry(pair, allowed));
  }
  return entry;
}

class UsersFileReader {
 public:
  explicit UsersFileReader(Sources allowed) : allowed_(allowed) {}

  UsersFile read(const ValueReader& root) {
    if (!root.json().is_object()) root.fail_type(R"(an object with "users")");
    const std::vector<std::string> keys = root.keys();
    const bool wrapped = std::ranges::contains(keys, "users", folded_key);
    for (const std::string& key : keys) {
      std::string name = folded_key(key);
      if (name == "team_id") name = "team";
      if (wrapped || name == "team" || name == "lastupdatedat") {
        const ValueReader field = root[key].named("field " + quote_typed(key));
        fields_.add(field, name, key);
        read_field(name, field);
      } else {
        read_user(root, key);
      }
    }
    return std::move(file_);
  }

 private:
  void read_field(const std::string& name, const ValueReader& field) {
    if (name == "users") {
      if (!field.json().is_object()) field.fail_type("an object with user ids as keys");
      for (const std::string& key : field.keys()) read_user(field, key);
    } else if (name == "team") {
      read_team(field);
    } else if (name != "lastupdatedat") {
      field.fail(R"(unknown field; expected "users", "lastUpdatedAt" or "team")");
    } else if (field.json().is_structured() || field.json().is_boolean()) {
      field.fail_type("a string or a number");
    }
  }

  void read_team(const ValueReader& field) {
    const std::string text = string_or_empty(field);
    if (trim_typed(text).empty()) return;
    const auto team = parse_id(text, "TE");
    if (!team) return field.fail(team.error().message);
    file_.team = *team;
  }

  void read_user(const ValueReader& object, const std::string& key) {
    const auto id = parse_id(key, "UW");
    if (!id) return object.named("").fail("user " + id.error().message);
    const ValueReader user = object[key].named("user " + *id);
    users_.add(user, *id, key);
    file_.users.emplace(*id, read_user_entry(user, allowed_));
  }

  Sources allowed_;
  UsersFile file_;
  DistinctKeys fields_;
  DistinctKeys users_;
};

}  // namespace

crdt::Result<UsersFile> parse_users_file(std::string_view text, Sources allowed) {
  const auto json = parse_edited_file(text);
  if (!json) return json.error();
  std::optional<crdt::Error> error;
  UsersFile file = UsersFileReader(allowed).read(ValueReader(*json, error, "top level"));
  if (error) return *error;
  return file;
}

std::set<std::string> custom_emoji_in(const UsersFile& file) {
  std::set<std::string> keys;
  for (const auto& [user, entry] : file.users) {
    for (const auto& [key, pair] : entry) {
      if (is_custom_emoji(key)) keys.insert(key);
    }
  }
  return keys;
}

nlohmann::json user_json(const UserEntry& entry) {
  nlohmann::json user = nlohmann::json::object();
  for (const auto& [key, pair] : entry) {
    if (!pair.name.empty()) user[key]["name"] = pair.name;
    if (!pair.picture.empty()) user[key]["picture"] = pair.picture;
  }
  return user;
}

}  // namespace slack::persona
