// Readers of the settings and addresses that several providers have.
#pragma once

#include <string>
#include <string_view>

#include "slack/base/json/value_reader.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/features/paging/scope.h"

namespace slack::paging {

[[nodiscard]] std::string without_trailing_slashes(std::string url);
[[nodiscard]] bool is_printable_word(std::string_view text);
// Whether `text` is not empty, and has only letters, digits and `punctuation`.
[[nodiscard]] bool consists_of(std::string_view text, std::string_view punctuation);

// Reads an address of letters, digits, "-" and "_". `what` describes it for the error.
[[nodiscard]] std::string read_address_word(const ValueReader& value, std::string_view what);

// Reads "url" and "allow_http". Returns "" if the provider's section is absent.
[[nodiscard]] std::string load_provider_url(ValueReader& section, ConfigServices& services,
                                            std::string_view fallback = {});
// Reads `name`_file or `name`_env into settings.secret, if `check` is unset or accepts it. A secret
// that is named must exist, even if the provider can work without one.
void load_provider_secret(ValueReader& section, ConfigServices& services, const std::string& name,
                          bool required, ProviderSettings& settings,
                          const ConfigServices::UseSecret& check = {});
// Reads the required setting "from".
[[nodiscard]] std::string load_sender(ValueReader& section,
                                      std::string (*read)(const ValueReader&));

// Adds the secret, if there is one, for ProviderSection::copy.
void copy_secret(const ProviderSettings& settings, const std::string& name,
                 nlohmann::json& section);

}  // namespace slack::paging
