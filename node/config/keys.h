// All keys of the configuration file, and whether a running peer can adopt a new value.
#pragma once

#include <string>
#include <vector>

#include "node/admin/settings/rows.h"
#include "node/config/config.h"

namespace node {

// The top level of the file. Its parts are all other sections.
[[nodiscard]] const ConfigSection& file_section();
// The structs whose fields their rows can name, except those of s3.
[[nodiscard]] slack::SettingOwners owners_in(Config& config);

struct KeyInFile {
  std::string path;  // Such as "slack.bot_token_env". A list of objects is one key.
  const ConfigSection& section;
  const Setting& row;
};

// Every key that load_config() accepts.
[[nodiscard]] std::vector<KeyInFile> config_keys();

struct ConfigUpdate {
  Config config;                              // The running settings plus the adopted ones.
  std::vector<std::string> adopted{};         // Keys that changed in `config`.
  std::vector<std::string> restart_needed{};  // Keys that still differ from the loaded ones.
};

[[nodiscard]] ConfigUpdate plan_update(const Config& running, Config loaded);

}  // namespace node
