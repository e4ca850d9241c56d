// Reads the settings and playbooks from replicated config.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "slack/domain/incident/settings/settings.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

inline constexpr std::string_view kSettingsDocument = "config/incident/settings";
inline constexpr std::size_t kPlaybooksMax = 100;  // Further ones are ignored.

class SettingsCache {
 public:
  // An invalid or corrupt value leaves the previous settings in force.
  [[nodiscard]] const Settings& get(FeatureContext& context);

 private:
  std::optional<std::uint64_t> version_;
  Settings settings_;
};

// Ordered by name. Skips playbooks that are invalid or set to null.
[[nodiscard]] std::vector<Playbook> read_playbooks(FeatureContext& context);

}  // namespace slack::incident
