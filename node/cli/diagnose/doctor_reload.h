// The checks of `muster doctor` that concern reloading the configuration.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "node/findings/finding.h"

namespace node::cli {

// Returns the findings in the "config" object of a running peer's status.
[[nodiscard]] Findings check_reload(const nlohmann::json& status);

// For a configuration that is too broken to name its data_dir. Returns the directory that
// `muster init` would have chosen if a peer runs there with this file, and otherwise "".
[[nodiscard]] std::string data_dir_of_peer_using(const std::string& config_file);

}  // namespace node::cli
