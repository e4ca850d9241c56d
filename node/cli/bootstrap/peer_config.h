// Rewrites a peer's config.json from the options of `muster bootstrap peer`.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/cli/bootstrap/cluster_keys.h"

namespace node::cli {

// With `defaults` or `file`, the rules of settings.h apply. Otherwise `settings` is complete.
struct SettingOptions {
  std::string defaults;
  std::string settings;
  std::string file;
  bool strict = false;  // See install_config().
};

// Returns null if `path` is empty, or if the file is missing or blank.
[[nodiscard]] crdt::Result<nlohmann::json> read_settings_file(const std::string& path);

// Returns the warnings. `file` is the result of read_settings_file(), and an error in it counts as
// an invalid setting. REQUIRES that bootstrap_config() accepts the defaults and the settings.
[[nodiscard]] crdt::Result<std::vector<std::string>> rewrite_peer_config(
    const std::string& dir, const ClusterKeys& keys, const PeerKeys& peer,
    const SettingOptions& options, const crdt::Result<nlohmann::json>& file);

}  // namespace node::cli
