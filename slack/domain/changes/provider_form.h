// A provider's settings as the API takes them and the cluster stores them.
//
// A *form* is an object of scalars. It has the keys of the provider's section in a peer's file,
// except that "token" holds the secret that "token_file" would name. PagerDuty has a secret
// "services.NAME" for each service.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string_view>

#include "slack/domain/oncall/provider.h"

namespace slack::oncall {

// Also takes the name of a provider that shares a section, such as "sms".
[[nodiscard]] crdt::Result<const ProviderSection*> find_provider_section(std::string_view name);
[[nodiscard]] bool is_secret_setting(const ProviderSection& section, std::string_view key);

[[nodiscard]] nlohmann::json form_of(const ProviderSection& section,
                                     const ProviderSettings& settings);
// Checks it as the section of a file would be checked. Ignores keys that it does not know. No error
// has a secret.
[[nodiscard]] crdt::Result<ProviderSettings> read_form(const ProviderSection& section,
                                                       const nlohmann::json& form);

// Returns a valid form with the given keys changed. Null and "" remove a key. A secret must be
// given again for another server.
[[nodiscard]] crdt::Result<nlohmann::json> changed_form(const ProviderSection& section,
                                                        const nlohmann::json& form,
                                                        const nlohmann::json& changes);

// Returns {settings, secrets}, which has only the names of the secrets, and no query of a URL.
[[nodiscard]] nlohmann::json describe_form(const ProviderSection& section,
                                           const nlohmann::json& form);

}  // namespace slack::oncall
