// The paging providers that are set for the whole cluster. See docs/guides/providers.md.
//
// The document kSharedProvidersKey has each section's form (slack/domain/changes/provider_form.h)
// under its key, encrypted with the cluster secret.
#pragma once

#include "node/admin/api.h"
#include "slack/domain/oncall/provider_settings.h"
#include "slack/workspace/feature/vault.h"

namespace node {

inline constexpr std::string_view kSharedProvidersKey = "paging/providers";

[[nodiscard]] slack::oncall::SharedProviders read_shared_providers(const crdt::Document& document,
                                                                   const slack::Vault& vault);

void serve_providers(AdminContext& context, const AdminRequest& request);
// Changes the cluster's settings. If it has none, they start as those of this peer's file.
void serve_set_provider(AdminContext& context, const AdminRequest& request);
void serve_remove_provider(AdminContext& context, const AdminRequest& request);

}  // namespace node
