// Decides for each configuration key whether a running peer can adopt a new value.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "node/config/config.h"

namespace node {

struct ConfigKey {
  // Copies the key's setting from `loaded`. Returns false, and changes nothing, if this particular
  // change needs a restart.
  using Adopt = std::function<bool(Config& running, const Config& loaded)>;

  std::string name;
  Adopt adopt;  // Null if every change needs a restart.
};

// Every key that load_config() accepts.
[[nodiscard]] const std::vector<ConfigKey>& config_keys();

struct ConfigUpdate {
  Config config;                              // The running settings plus the adopted ones.
  std::vector<std::string> adopted{};         // Keys that changed in `config`.
  std::vector<std::string> restart_needed{};  // Keys that still differ from the loaded ones.
};

[[nodiscard]] ConfigUpdate plan_update(const Config& running, const Config& loaded);

}  // namespace node
