// Reads the "user" object that users.info returns.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "slack/inbound/request.h"

namespace slack::users {

// Whether the user is a guest, or belongs to neither the tenant's workspace nor its organization.
[[nodiscard]] bool is_outsider(const nlohmann::json& user, const Tenant& tenant);

}  // namespace slack::users
