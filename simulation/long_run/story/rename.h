// Renames an entry of a configuration as an operator does in an editor.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

namespace simulation::long_run {

// `entry` is such as "schedules/primary". The references to it follow, except those of maintenance
// windows, which people overlook. Returns `setup` if there is no such entry, or the name is taken.
[[nodiscard]] nlohmann::json with_renamed(nlohmann::json setup, const std::string& entry,
                                          const std::string& name);

}  // namespace simulation::long_run
