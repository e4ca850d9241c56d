// What a configuration was loaded from. It can be changed and loaded again without the files.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "node/config/config.h"
#include "node/config/setting_places.h"

namespace node {

struct ConfigSource {
  std::string path;  // Absolute.
  nlohmann::json json;
  ConfigInputs inputs{};
  std::string text_hash{};
  SecretValues shared_secrets{};  // Count as if `json` named their files.
  SecretValues secrets{};         // All that were read.
  SettingForms forms{};           // The result of extract_forms().
};

// Fills in the inputs, the secrets and the forms of `source`.
[[nodiscard]] crdt::Result<Config> load_source(ConfigSource& source);

}  // namespace node
