// Converts the routing of each Opsgenie team to a service, and Opsgenie's heartbeats.
#pragma once

#include <chrono>

#include "node/migrate/account.h"
#include "node/migrate/reader.h"

namespace node::migrate::opsgenie {

// A service has the id of its team.
void add_services(Reader& api, Account& account, const nlohmann::json& teams);
void add_heartbeats(Reader& api, Account& account);

// Reads an amount and a unit such as "minutes", which is the default.
[[nodiscard]] std::chrono::seconds duration_at(const nlohmann::json& object,
                                               std::string_view amount = "timeAmount",
                                               std::string_view unit = "timeUnit");

}  // namespace node::migrate::opsgenie
