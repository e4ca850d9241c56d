// POST /apply: stores a file's models, playbooks and settings as one change.
#pragma once

#include <string>
#include <vector>

#include "node/admin/api.h"
#include "slack/runtime/hooks/hooks.h"

namespace node {

// Returns the reasons why setting this key to a valid `value` will not work as intended, or an
// error if the cluster cannot use the value now.
[[nodiscard]] crdt::Result<std::vector<std::string>> config_warnings(AdminContext& context,
                                                                     const std::string& key,
                                                                     const nlohmann::json& value);

// Valid as long as the context.
[[nodiscard]] slack::PeerView view_of_peer(AdminContext& context);

// Returns a section or an entry for `muster apply`, and the `if_version` that protects it.
void serve_section(AdminContext& context, const AdminRequest& request);
void serve_apply(AdminContext& context, const AdminRequest& request);

// Returns a value for `muster config set` in the form that is stored.
[[nodiscard]] nlohmann::json setting_to_store(AdminContext& context, const std::string& key,
                                              const nlohmann::json& value);

}  // namespace node
