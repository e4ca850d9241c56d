// Converts between a provider's settings and their form (sections.h).
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "node/admin/settings/sections.h"
#include "slack/domain/oncall/contacts/provider.h"

namespace node {

[[nodiscard]] nlohmann::json provider_form(const ConfigSection& section,
                                           slack::oncall::ProviderSettings settings);
// Those of the providers in the peer's own file.
[[nodiscard]] SettingForms provider_forms(const slack::AppSettings& app);
// Returns a form's known keys as a file has them, with each secret in place of its file's name.
[[nodiscard]] nlohmann::json provider_in_file(const ConfigSection& section,
                                              const nlohmann::json& form);
// Checks it as the section of a file would be checked. Ignores keys that it does not know. No error
// has a secret.
[[nodiscard]] crdt::Result<slack::oncall::ProviderSettings> read_provider_form(
    const ConfigSection& section, const nlohmann::json& form);

}  // namespace node
