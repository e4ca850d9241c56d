#include "slack/persona/input/users_file.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/json/json_file.h"
#include "slack/persona/input/emoji.h"
#include "slack/text/ascii.h"
#include "slack/text/typed_text.h"

namespace slack::persona {
namespace {

using JsonType = JsonNode::Type;

// `place` is, for example: user U1, emoji :x:, field "name".
crdt::Error error_in(const std::string& place, const std::string& what) {
  return crdt::Error(place + ": " + what);
}

crdt::Error wrong_json_type(const std::string& place, const JsonNode& node,
                            const std::string& expected) {
  return error_in(place, "expected " + expected + ", found " + std::string(node.type_name()));
}

bool is_null_or(JsonType type, const JsonNode& node) {
  return node.type == type || node.type == JsonType::kNull;
}

std::string folded_key(const JsonNode& node) { return to_lower(trim_typed(node.key)); }

// Detects members of one object whose keys have the same canonical form.
class DistinctKeys {
 public:
  crdt::Result<void> add(const std::string& place, const std::string& canonical,
                         const JsonNode& node) {
    const auto [first, added] = spellings_.emplace(canonical, node.key);
    if (added) return {};
    if (first->second == node.key) return error_in(place, "appears twice");
    return error_in(
        place, "appears twice, as " + quote_typed(first->second) + " and " + quote_typed(node.key));
  }

 private:
  std::map<std::string, std::string_view> spellings_;
};

crdt::Result<PairEntry> read_pair_entry(const std::string& pair_place, const JsonNode& node,
                                        Sources allowed) {
  if (node.type != JsonType::kObject) {
    return wrong_json_type(pair_place, node, R"(an object with "name" or "picture")");
  }
  PairEntry pair;
  DistinctKeys fields;
  const std::string prefix = pair_place + ", field ";
  for (const JsonNode& field : node.members) {
    const std::string name = folded_key(field);
    const std::string place = prefix + quote_typed(field.key);
    if (name != "name" && name != "picture") {
      return error_in(place, R"(unknown field; expected "name" or "picture")");
    }
    if (const auto added = fields.add(place, name, field); !added) return added.error();
    if (!is_null_or(JsonType::kString, field)) return wrong_json_type(place, field, "a string");
    auto value =
        name == "name" ? parse_display_name(field.text) : parse_picture_source(field.text, allowed);
    if (!value) return error_in(place, value.error().message);
    (name == "name" ? pair.name : pair.picture) = std::move(*value);
  }
  if (pair == PairEntry{}) return error_in(pair_place, R"(needs a "name", a "picture" or both)");
  return pair;
}

crdt::Result<UserEntry> read_user_entry(const std::string& user_place, const JsonNode& node,
                                        Sources allowed) {
  if (!is_null_or(JsonType::kObject, node)) {
    return wrong_json_type(user_place, node, "an object with emoji as keys");
  }
  if (node.members.size() > kPairsMax) {
    return error_in(user_place, "has " + std::to_string(node.members.size()) +
                                    " pairs; the limit is " + std::to_string(kPairsMax));
  }
  UserEntry entry;
  DistinctKeys keys;
  const std::string prefix = user_place + ", emoji ";
  for (const JsonNode& item : node.members) {
    const auto key = parse_pair_key(item.key);
    if (!key) return error_in(user_place, key.error().message);
    const std::string place = prefix + *key;
    if (const auto added = keys.add(place, *key, item); !added) return added.error();
    auto pair = read_pair_entry(place, item, allowed);
    if (!pair) return pair.error();
    entry.emplace(*key, std::move(*pair));
  }
  return entry;
}

class UsersFileReader {
 public:
  explicit UsersFileReader(Sources allowed) : allowed_(allowed) {}

  crdt::Result<UsersFile> read(const JsonNode& root) {
    if (root.type != JsonType::kObject) {
      return wrong_json_type("top level", root, R"(an object with "users")");
    }
    const bool wrapped = std::any_of(root.members.begin(), root.members.end(),
                                     [](const auto& item) { return folded_key(item) == "users"; });
    for (const JsonNode& item : root.members) {
      std::string name = folded_key(item);
      if (name == "team_id") name = "team";
      const bool is_field = wrapped || name == "team" || name == "lastupdatedat";
      const auto done = is_field ? read_field(name, item) : read_user(item);
      if (!done) return done.error();
    }
    return std::move(file_);
  }

 private:
  crdt::Result<void> read_field(const std::string& name, const JsonNode& node) {
    const std::string place = "field " + quote_typed(node.key);
    if (const auto added = fields_.add(place, name, node); !added) return added.error();
    if (name == "users") return read_users(place, node);
    if (name == "team") return read_team(place, node);
    if (name != "lastupdatedat") {
      return error_in(place, R"(unknown field; expected "users", "lastUpdatedAt" or "team")");
    }
    if (node.type == JsonType::kNumber || is_null_or(JsonType::kString, node)) return {};
    return wrong_json_type(place, node, "a string or a number");
  }

  crdt::Result<void> read_team(const std::string& place, const JsonNode& node) {
    if (!is_null_or(JsonType::kString, node)) return wrong_json_type(place, node, "a string");
    if (trim_typed(node.text).empty()) return {};
    const auto team = parse_id(node.text, "TE");
    if (!team) return error_in(place, team.error().message);
    file_.team = *team;
    return {};
  }

  crdt::Result<void> read_users(const std::string& place, const JsonNode& node) {
    if (node.type != JsonType::kObject) {
      return wrong_json_type(place, node, "an object with user ids as keys");
    }
    for (const JsonNode& item : node.members) {
      if (const auto done = read_user(item); !done) return done.error();
    }
    return {};
  }

  crdt::Result<void> read_user(const JsonNode& node) {
    const auto id = parse_id(node.key, "UW");
    if (!id) return crdt::Error("user " + id.error().message);
    const std::string place = "user " + *id;
    if (const auto added = users_.add(place, *id, node); !added) return added.error();
    auto entry = read_user_entry(place, node, allowed_);
    if (!entry) return entry.error();
    file_.users.emplace(*id, std::move(*entry));
    return {};
  }

  Sources allowed_;
  UsersFile file_;
  DistinctKeys fields_;
  DistinctKeys users_;
};

}  // namespace

crdt::Result<UsersFile> parse_users_file(std::string_view text, Sources allowed) {
  const auto root = read_json_file(text);
  if (!root) return root.error();
  return UsersFileReader(allowed).read(*root);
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
