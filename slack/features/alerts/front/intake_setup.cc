#include "slack/features/alerts/front/intake_setup.h"

#include "slack/runtime/feature/shared_config.h"

namespace slack::alerts {

Settings IntakeSetup::settings() {
  Settings settings = settings_.get(context_);
  settings.declare = {};  // The permission restricts people.
  return settings;
}

// Invalid rules, which an older peer may have accepted, must not keep alerts out.
crdt::Result<Rules> IntakeSetup::rules() {
  const auto document = context_.document(std::string(kSharedKeyPrefix).append(kRulesKey));
  if (!document) return document.error();
  auto rules = parse_stored(config_value(**document), read_rules);
  if (rules) return rules;
  context_.warn("ignored the invalid config key " + std::string(kRulesKey) + ": " +
                rules.error().message);
  return Rules{};
}

}  // namespace slack::alerts
