// Renames an entry of a configuration as the manual says that `renamed_from` does.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

namespace simulation::long_run {

// `entry` is such as "schedules/primary". The references to it follow. Returns `setup` if there is
// no such entry, or the name is taken.
[[nodiscard]] nlohmann::json with_renamed(nlohmann::json setup, const std::string& entry,
                                          const std::string& name);

}  // namespace simulation::long_run
