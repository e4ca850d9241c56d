// Completes a peer's configuration with the settings that the cluster stores.
//
// The cluster's forms are inserted into the parsed file, which is then loaded as usual. They
// therefore pass the same checks as a file, and reach a running peer in the same way.
#pragma once

#include <string>

#include "crdt/repository/transaction.h"
#include "node/admin/settings/sections.h"
#include "node/config/config.h"
#include "node/config/setting_places.h"

namespace node {

// The file takes precedence. A section that this peer cannot use is left out, and is listed in
// OwnSettings::unusable. The replica reads the providers itself. Reads no file again.
// REQUIRES a result of load_config() or of this function.
[[nodiscard]] Config with_cluster_settings(const Config& config, const SettingForms& shared);

// Returns the forms that the keys of `config` can open in its store.
[[nodiscard]] SettingForms read_cluster_settings(crdt::Transaction& txn, const Config& config);
// The same for commands, whether or not the peer runs. Includes the pending settings. Of `file`,
// the configuration at `path`, it reads only the peer's keys. REQUIRES that this process does not
// have the store open.
[[nodiscard]] SettingForms read_cluster_settings(const std::string& path,
                                                 const nlohmann::json& file);

// Inserts only the cluster's s3 section into `file`, unless that has its own. Returns its secret.
[[nodiscard]] SecretValues add_cluster_s3(const std::string& path, nlohmann::json& file);

// Like load_config(), with the cluster's settings.
[[nodiscard]] crdt::Result<Config> load_whole_config(const std::string& path, ConfigInputs& inputs);
[[nodiscard]] crdt::Result<Config> load_whole_config(const std::string& path);

}  // namespace node
