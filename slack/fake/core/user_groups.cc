#include "slack/fake/core/user_groups.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/fake/core/wire.h"

namespace slack::fake {

nlohmann::json UserGroups::call(std::string_view method, const nlohmann::json& arguments) {
  if (method == "usergroups.list") {
    nlohmann::json groups = nlohmann::json::array();
    for (const auto& [id, group] : by_id) groups.push_back({{"id", id}, {"handle", group.handle}});
    return {{"ok", true}, {"usergroups", groups}};
  }
  const auto found = by_id.find(string_at(arguments, "usergroup"));
  if (found == by_id.end()) return refusal("no_such_subteam");
  if (string_at(arguments, "users").empty()) return refusal("no_users_provided");
  found->second.users = string_at(arguments, "users");
  return {{"ok", true}, {"usergroup", {{"id", found->first}, {"handle", found->second.handle}}}};
}

}  // namespace slack::fake
