// Converts Opsgenie's schedules, with their overrides and people's forwarding rules.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "node/migrate/account.h"
#include "node/migrate/reader.h"

namespace node::migrate::opsgenie {

// The ids of the schedules that each team owns, by its id.
using TeamSchedules = std::map<std::string, std::vector<std::string>>;

// Adds a "timeRestriction" to a list of restrictions. Returns false if it is not understood.
[[nodiscard]] bool add_periods(nlohmann::json& list, const nlohmann::json& restriction);

[[nodiscard]] TeamSchedules add_schedules(Reader& api, Account& account);

}  // namespace node::migrate::opsgenie
