// A workspace's user groups, for usergroups.list and usergroups.users.update.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include "slack/fake/core/users.h"

namespace slack::fake {

struct UserGroups {
  struct Group {
    std::string handle;
    std::string users{};  // Separated by commas.
  };

  std::map<std::string, Group> by_id = {{"S0ONCALL1", {"oncall"}}};

  [[nodiscard]] nlohmann::json call(std::string_view method, const nlohmann::json& arguments,
                                    const Users& users);
};

}  // namespace slack::fake
