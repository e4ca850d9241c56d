#include "slack/config_keys.h"

#include "slack/alerts/rules.h"
#include "slack/incident/fold/definition.h"
#include "slack/incident/settings/settings.h"

namespace slack {

crdt::Result<void> validate_config(std::string_view key, std::string_view json) {
  if (key == incident::kSettingsKey) {
    if (const auto settings = incident::parse_settings(json); !settings) return settings.error();
  } else if (key == alerts::kRulesKey) {
    if (const auto rules = alerts::parse_rules(json); !rules) return rules.error();
  } else if (key.starts_with(incident::kPlaybookKeyPrefix)) {
    const auto playbook =
        incident::parse_playbook(key.substr(incident::kPlaybookKeyPrefix.size()), json);
    if (!playbook) return playbook.error();
  } else if (key.starts_with(incident::kModelKeyPrefix) && json != "null") {
    const auto model = incident::parse_model(key.substr(incident::kModelKeyPrefix.size()), json);
    if (!model) return model.error();
  }
  return {};
}

}  // namespace slack
