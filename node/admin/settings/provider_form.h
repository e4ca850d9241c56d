// Converts between a provider's settings and their form (sections.h).
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string_view>

#include "slack/domain/oncall/contacts/provider.h"

namespace node {

// PagerDuty's form has a secret "services.NAME" for each service.
inline constexpr std::string_view kServiceSecretPrefix = "services.";

[[nodiscard]] nlohmann::json provider_form(const slack::oncall::ProviderSection& section,
                                           const slack::oncall::ProviderSettings& settings);
// Checks it as the section of a file would be checked. Ignores keys that it does not know. No error
// has a secret.
[[nodiscard]] crdt::Result<slack::oncall::ProviderSettings> read_provider_form(
    const slack::oncall::ProviderSection& section, const nlohmann::json& form);

}  // namespace node
