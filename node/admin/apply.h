// POST /apply: stores a file's models, playbooks and settings as one change.
#pragma once

#include <string>

#include "node/admin/api.h"
#include "slack/runtime/hooks/hooks.h"

namespace node {

// Valid as long as the replica.
[[nodiscard]] slack::PeerView view_of_peer(AdminContext& context);

// Returns a section or an entry for `muster apply`, and the `if_version` that protects it.
void serve_section(AdminContext& context, const AdminRequest& request);
void serve_apply(AdminContext& context, const AdminRequest& request);

// Returns a value for `muster config set` in the form that is stored.
[[nodiscard]] nlohmann::json setting_to_store(AdminContext& context, const std::string& key,
                                              const nlohmann::json& value);

}  // namespace node
