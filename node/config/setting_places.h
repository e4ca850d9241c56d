// Where the settings of a form (node/admin/settings/sections.h) are in a configuration file.
#pragma once

#include <map>
#include <string>

#include "node/admin/settings/sections.h"

namespace node {

// By the path of their setting without "_file", such as "webhooks[0].secret".
using SecretValues = std::map<std::string, std::string, std::less<>>;

// Returns a JSON pointer, without the "_file" of a secret. A webhook that `file` lacks comes last.
[[nodiscard]] std::string place_of_setting(const nlohmann::json& file, const ConfigSection& section,
                                           const Setting& key);

// Returns the forms in a valid file, without the providers.
[[nodiscard]] SettingForms extract_forms(const nlohmann::json& file, const SecretValues& secrets);

// Adds the known keys of `form` to a valid file. Its secrets go to `secrets`. If that is null, each
// takes the place of its file's name, as for a joining peer.
void insert_form(nlohmann::json& file, const ConfigSection& section, const nlohmann::json& form,
                 SecretValues* secrets);

// Removes the section's keys from a valid file, and the objects and lists that this empties.
void erase_section(nlohmann::json& file, const ConfigSection& section);
void erase_setting(nlohmann::json& file, const ConfigSection& section, const Setting& key);

}  // namespace node
