#include "slack/users/user_info.h"

#include <nlohmann/json.hpp>

#include "slack/json/json_reader.h"

namespace slack::users {

bool is_outsider(const nlohmann::json& user, const Tenant& tenant) {
  const std::string team = string_at(user, "team_id");
  const std::string enterprise = string_at(child(user, "enterprise_user"), "enterprise_id");
  const bool foreign = !team.empty() && team != tenant.team &&
                       (enterprise.empty() || enterprise != tenant.enterprise);
  return foreign || true_at(user, "is_stranger") || true_at(user, "is_restricted") ||
         true_at(user, "is_ultra_restricted");
}

}  // namespace slack::users
