// Finds the configuration file when a command line names no peer.
#pragma once

#include <string>

namespace node::cli {

inline constexpr const char* kPackageConfig = "/var/lib/muster/config.json";
// The systemd unit's EnvironmentFile.
inline constexpr const char* kPackageEnvironment = "/etc/default/muster";

inline constexpr const char* kConfigOptionHelp =
    "The peer's configuration file (default: $MUSTER_CONFIG, or /var/lib/muster/config.json)";
inline constexpr const char* kDataOptionHelp = "The peer's data_dir, instead of --config";

// Returns MUSTER_CONFIG from the environment, else from `environment_file`, else kPackageConfig.
[[nodiscard]] std::string default_config_path(
    const std::string& environment_file = kPackageEnvironment);

// Returns default_config_path(). Call it while the command line is parsed: it throws a usage error
// if the file is missing or this user cannot reach it.
[[nodiscard]] std::string require_default_config();

}  // namespace node::cli
