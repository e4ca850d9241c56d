// Merges the settings of a peer in a container.
//
// An upgrade replaces the deployment's files, and a new shell lacks the old one's variables. A
// setting that is merely absent is therefore kept. The operator removes one by setting it to null,
// or by deleting it from the source that has set it.
//
// A setting is a key of a section, such as `paging.ntfy`, or a top-level key such as `webhooks`.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

namespace node::cli {

// All of these are JSON objects.
struct SettingSources {
  nlohmann::json previous;  // config.json, without what the bootstrap itself sets.
  nlohmann::json defaults;  // From the deployment's files.
  nlohmann::json own;       // The operator's settings under "option" and "file", if they are given.
  nlohmann::json applied;   // What `own` has last had under each of its keys.
};

struct MergedSettings {
  nlohmann::json settings;
  std::vector<std::string> kept;  // The settings that only the previous config.json has.
};

// Slack is off if the result has none of its credentials.
[[nodiscard]] MergedSettings merge_setting_sources(const SettingSources& sources);

// Returns the settings of `config` that `base` lacks, or has with another value.
[[nodiscard]] nlohmann::json settings_beyond(const nlohmann::json& base,
                                             const nlohmann::json& config);

// Returns the names of the settings that `before` has and `after` lacks.
[[nodiscard]] std::vector<std::string> dropped_settings(const nlohmann::json& before,
                                                        const nlohmann::json& after);

}  // namespace node::cli
