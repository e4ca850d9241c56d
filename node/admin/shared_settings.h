// The routes for the settings that the cluster stores. See docs/guides/settings.md.
//
// Those under /api/v1/providers are the same, but know only the providers.
#pragma once

#include "node/admin/api.h"

namespace node {

// Appends the routes under /settings.
[[nodiscard]] std::vector<slack::Route> with_settings_routes(std::vector<slack::Route> routes);

void serve_providers(AdminContext& context, const AdminRequest& request);
// Changes a section. If the cluster lacks it, it starts as that of this peer's file.
void serve_set_section(AdminContext& context, const AdminRequest& request);
void serve_remove_section(AdminContext& context, const AdminRequest& request);

}  // namespace node
