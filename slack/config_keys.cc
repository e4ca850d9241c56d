#include "slack/config_keys.h"

#include "slack/alerts/rules.h"
#include "slack/incident/fold/definition.h"
#include "slack/incident/settings/settings.h"

namespace slack::incident {

crdt::Result<void> validate_config(std::string_view key, std::string_view json) {
  if (key == kSettingsKey) {
    if (const auto settings = parse_settings(json); !settings) return settings.error();
  } else if (key == alerts::kRulesKey) {
    if (const auto rules = alerts::parse_rules(json); !rules) return rules.error();
  } else if (key.starts_with(kPlaybookKeyPrefix)) {
    const auto playbook = parse_playbook(key.substr(kPlaybookKeyPrefix.size()), json);
    if (!playbook) return playbook.error();
  } else if (key.starts_with(kModelKeyPrefix) && json != "null") {
    const auto model = parse_model(key.substr(kModelKeyPrefix.size()), json);
    if (!model) return model.error();
  }
  return {};
}

}  // namespace slack::incident
