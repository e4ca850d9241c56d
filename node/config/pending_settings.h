// Changes to the cluster's settings that `muster setup` has left for a peer, which may not be
// running. The peer uses them at once, stores them when it can, and then deletes them.
//
// The file <data_dir>/NAME.pending holds the body of PATCH /settings/NAME.
#pragma once

#include <string>

#include "node/admin/settings/sections.h"

namespace node {

// Skips a file that holds no JSON object.
[[nodiscard]] SettingForms read_pending_settings(const std::string& data_dir);
[[nodiscard]] SettingForms with_pending_settings(SettingForms forms, const SettingForms& pending);

[[nodiscard]] crdt::Result<void> add_pending_settings(const std::string& data_dir,
                                                      const SettingForms& changes);
// Keeps a file that has changed since `stored` was read.
[[nodiscard]] crdt::Result<void> remove_pending_settings(const std::string& data_dir,
                                                         const std::string& section,
                                                         const nlohmann::json& stored);

}  // namespace node
