// Changes, compares and describes forms (sections.h). No result but a form has a secret.
#pragma once

#include <string>
#include <vector>

#include "node/admin/settings/sections.h"

namespace node {

// Checks the form of a provider or of the retention, which the replica reads itself. See
// OwnSettings::check for the others.
[[nodiscard]] crdt::Result<void> check_form(const ConfigSection& section,
                                            const nlohmann::json& form);

// Returns a form with the given keys changed, which passes check_form(). Null and "" remove a key.
// A secret must be given again for another server.
[[nodiscard]] crdt::Result<nlohmann::json> changed_form(const ConfigSection& section,
                                                        const nlohmann::json& form,
                                                        const nlohmann::json& changes);

// A file with one of Slack's credentials also means `enabled: true`, unless it says otherwise.
[[nodiscard]] nlohmann::json with_implied_keys(const ConfigSection& section,
                                               nlohmann::json in_file);

// Returns the keys for which a peer's file replaces the cluster's value with another one.
[[nodiscard]] std::vector<std::string> overridden_keys(const ConfigSection& section,
                                                       const nlohmann::json& in_file,
                                                       const nlohmann::json& in_cluster);

// Returns {settings, secrets}, which has only the names of the secrets, and no query of a URL.
[[nodiscard]] nlohmann::json describe_form(const ConfigSection& section,
                                           const nlohmann::json& form);

}  // namespace node
