#include "slack/domain/alert/routing.h"

#include <utility>

#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::alerts {

std::vector<const Playbook*> AlertConfig::playbooks_for(const Rule& rule,
                                                        const Severity* severity) const {
  std::vector<const Playbook*> found;
  for (const Playbook& playbook : playbooks) {
    if (playbook.name == rule.playbook ||
        (severity != nullptr && runs_at(playbook, settings, severity->name))) {
      found.push_back(&playbook);
    }
  }
  return found;
}

std::set<std::string> AlertConfig::policies_for(const Rule& rule, const Severity* severity) const {
  if (rule.ignore) return {};
  std::set<std::string> policies{rule.page, severity == nullptr ? "" : severity->page};
  for (const Playbook* playbook : playbooks_for(rule, severity)) policies.insert(playbook->page);
  policies.erase("");
  return policies;
}

Routing AlertConfig::route(const Labels& labels) const {
  const Rule rule = rules.rule_for(labels);
  const Severity* severity = severity_for(settings, rule, labels);
  return {.severity = severity == nullptr ? "" : severity->name,
          .policies = policies_for(rule, severity),
          .is_ignored = rule.ignore,
          .has_first_severity = !rule.ignore && severity == &settings.severities.front()};
}

crdt::Result<AlertConfig> load_alert_config(FeatureContext& context, Settings settings) {
  const auto stored = [&](std::string_view key) {
    return context.copy_of(std::string(kSharedKeyPrefix).append(key));
  };
  const auto rules_document = stored(kRulesKey);
  if (!rules_document) return rules_document.error();
  AlertConfig config{.settings = std::move(settings), .playbooks = read_playbooks(context)};
  if (auto rules = parse_stored(config_value(*rules_document), read_rules)) {
    config.rules = *std::move(rules);
  } else {
    context.warn("ignored the invalid config key " + std::string(kRulesKey) + ": " +
                 rules.error().message);
  }
  if (const auto document = stored(kSafeguardsKey)) {
    if (auto read = parse_stored(config_value(*document), read_safeguards))
      config.safeguards = *std::move(read);
  }
  return config;
}

AlertConfig alert_config_of(const ApplyPreview& preview) {
  AlertConfig config;
  if (auto read = parse_stored(preview.value(kSettingsKey), read_settings))
    config.settings = *std::move(read);
  if (auto read = parse_stored(preview.value(kRulesKey), read_rules))
    config.rules = *std::move(read);
  if (auto read = parse_stored(preview.value(kSafeguardsKey), read_safeguards))
    config.safeguards = *std::move(read);
  for (const auto& [key, value] : preview.values) {
    if (!key.starts_with(kPlaybookKeyPrefix)) continue;
    if (auto read = parse_stored(value, read_playbook))
      config.playbooks.emplace_back(*std::move(read)).name = key.substr(kPlaybookKeyPrefix.size());
  }
  return config;
}

}  // namespace slack::alerts
