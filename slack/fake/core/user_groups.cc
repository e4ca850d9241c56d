#include "slack/fake/core/user_groups.h"

#include <nlohmann/json.hpp>
#include <sstream>

#include "slack/base/json/json_reader.h"
#include "slack/fake/core/wire.h"

namespace slack::fake {

nlohmann::json UserGroups::call(std::string_view method, const nlohmann::json& arguments,
                                const Users& users) {
  if (method == "usergroups.list") {
    nlohmann::json groups = nlohmann::json::array();
    for (const auto& [id, group] : by_id) groups.push_back({{"id", id}, {"handle", group.handle}});
    return {{"ok", true}, {"usergroups", groups}};
  }
  const auto found = by_id.find(string_at(arguments, "usergroup"));
  if (found == by_id.end()) return refusal("no_such_subteam");
  if (string_at(arguments, "users").empty()) return refusal("no_users_provided");
  std::istringstream ids(string_at(arguments, "users"));
  for (std::string id; std::getline(ids, id, ',');) {
    if (const SlackUser* user = users.find(id); user != nullptr && user->guest)
      return refusal("invalid_users");
  }
  found->second.users = string_at(arguments, "users");
  return {{"ok", true}, {"usergroup", {{"id", found->first}, {"handle", found->second.handle}}}};
}

}  // namespace slack::fake
