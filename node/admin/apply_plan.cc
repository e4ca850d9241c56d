#include "node/admin/apply_plan.h"

#include <algorithm>
#include <set>

#include "node/admin/config_key.h"
#include "slack/alerts/rules.h"
#include "slack/incident/fold/definition.h"
#include "slack/incident/settings/store.h"
#include "slack/json/json_reader.h"
#include "slack/json/value_reader.h"

namespace node {
namespace {

// A part of the file that maps names to values, each of which is one config key.
struct NamedSection {
  std::string_view name;
  std::string_view key_prefix;
  std::size_t count_max = 0;
};

constexpr NamedSection kNamedSections[] = {
    {"models", slack::incident::kModelKeyPrefix, slack::incident::kModelsMax},
    {"playbooks", slack::incident::kPlaybookKeyPrefix, slack::incident::kPlaybooksMax}};

// The parts of the file that are one config key each.
constexpr std::pair<std::string_view, std::string_view> kSingleSections[] = {
    {"settings", slack::incident::kSettingsKey}, {"alerts", slack::alerts::kRulesKey}};

crdt::Result<void> plan_key(const std::string& key, const std::string& path,
                            const nlohmann::json& value, const StoredSettings& stored,
                            ApplyPlan& plan) {
  if (!value.is_null()) {
    // At the root of a value, the check would blame the shell's quoting for a string.
    if (!value.is_object()) return crdt::Error(path + ": expected an object, or null to delete it");
    if (const auto valid = check_config_value(key, slack::json_text(value)); !valid) {
      const std::string& message = valid.error().message;
      return crdt::Error(path + (message.starts_with('$') ? message.substr(1) : ": " + message));
    }
  }
  const auto found = stored.find(key);
  const StoredSetting current = found == stored.end() ? StoredSetting{} : found->second;
  if (current.value != value || current.in_conflict) {
    plan.changes.push_back({key, path, current.value, value});
  }
  return {};
}

crdt::Result<void> plan_section(const NamedSection& section, const nlohmann::json& items,
                                const StoredSettings& stored, bool prune, ApplyPlan& plan) {
  const std::string path = "$." + std::string(section.name);
  if (!items.is_object())
    return crdt::Error(path + ": expected an object with a key for each name");
  std::size_t count = 0;
  for (const auto& item : items.items()) {
    const auto planned = plan_key(std::string(section.key_prefix) + item.key(),
                                  path + '.' + item.key(), item.value(), stored, plan);
    if (!planned) return planned;
    if (!item.value().is_null()) ++count;
  }
  for (const auto& [key, current] : stored) {
    if (!key.starts_with(section.key_prefix) || current.value.is_null()) continue;
    const std::string name = key.substr(section.key_prefix.size());
    if (items.contains(name)) continue;
    const std::string unlisted = std::string(path).append(".").append(name);
    prune ? plan.changes.push_back({key, unlisted, current.value, {}})
          : plan.kept.push_back(unlisted);
    if (!prune) ++count;
  }
  if (count <= section.count_max) return {};
  return crdt::Error(path + ": the cluster would have " + std::to_string(count) +
                     ", and the limit is " + std::to_string(section.count_max));
}

// The value that a config key has once the plan is applied.
nlohmann::json value_after(const ApplyPlan& plan, const StoredSettings& stored,
                           const std::string& key) {
  const auto change = std::ranges::find(plan.changes, key, &PlannedChange::key);
  if (change != plan.changes.end()) return change->after;
  const auto current = stored.find(key);
  return current == stored.end() ? nlohmann::json() : current->second.value;
}

void warn_unless_severity(const slack::incident::Settings& settings, const std::string& path,
                          const std::string& value, ApplyPlan& plan) {
  if (value.empty() || slack::alerts::find_severity(settings, value) != nullptr) return;
  plan.warnings.push_back(path + ": \"" + value + "\" is not a configured severity");
}

// Old incidents can have a severity that is no longer configured, so this is not an error.
void warn_of_unknown_severities(const nlohmann::json& file,
                                const slack::incident::Settings& settings, ApplyPlan& plan) {
  for (const auto& item : slack::child(file, "models").items()) {
    auto model = slack::incident::parse_model(item.key(), slack::json_text(item.value()));
    if (!model) continue;
    for (const std::string& value : model->filter[slack::incident::Dimension::kSeverity]) {
      warn_unless_severity(settings, "$.models." + item.key() + ".filter.severity", value, plan);
    }
  }
}

// An alert opens its incident even if the rule's severity or playbook does not exist.
void warn_of_alert_rules(const StoredSettings& stored, const slack::incident::Settings& settings,
                         ApplyPlan& plan) {
  namespace incident = slack::incident;
  const auto rules = slack::alerts::parse_rules(
      slack::json_text(value_after(plan, stored, std::string(slack::alerts::kRulesKey))));
  for (std::size_t i = 0; rules && i < rules->rules.size(); ++i) {
    const slack::alerts::Rule& rule = rules->rules[i];
    const std::string path = "$.alerts.rules[" + std::to_string(i) + ']';
    warn_unless_severity(settings, path + ".severity", rule.severity, plan);
    const std::string key = std::string(incident::kPlaybookKeyPrefix) + rule.playbook;
    if (rule.playbook.empty() || !value_after(plan, stored, key).is_null()) continue;
    plan.warnings.push_back(path + ".playbook: there is no playbook \"" + rule.playbook + '"');
  }
}

void add_differences(const std::string& path, const nlohmann::json& before,
                     const nlohmann::json& after, nlohmann::json& out) {
  if (!before.is_object() || !after.is_object()) {
    if (before != after) out.push_back({{"path", path}, {"before", before}, {"after", after}});
    return;
  }
  std::set<std::string> keys;
  for (const auto* side : {&before, &after}) {
    for (const auto& item : side->items()) keys.insert(item.key());
  }
  for (const std::string& key : keys) {
    add_differences(std::string(path).append(".").append(key), slack::child(before, key),
                    slack::child(after, key), out);
  }
}

}  // namespace

crdt::Result<ApplyPlan> plan_apply(const nlohmann::json& file, const StoredSettings& stored,
                                   bool prune) {
  if (!file.is_object()) return crdt::Error("$: expected an object");
  std::optional<crdt::Error> error;
  const slack::ValueReader root(file, error);
  if (root["version"].present() && file["version"] != 1) {
    root["version"].fail("this release reads version 1");
  }
  root.expect_keys({"alerts", "models", "playbooks", "settings", "version"});
  if (error) return *error;
  ApplyPlan plan;
  for (const NamedSection& section : kNamedSections) {
    const nlohmann::json* items = slack::member(file, section.name);
    if (items == nullptr) continue;
    if (const auto planned = plan_section(section, *items, stored, prune, plan); !planned) {
      return planned.error();
    }
  }
  for (const auto& [name, key] : kSingleSections) {
    const nlohmann::json* value = slack::member(file, name);
    if (value == nullptr) continue;
    const auto planned = plan_key(std::string(key), "$." + std::string(name), *value, stored, plan);
    if (!planned) return planned.error();
  }
  const auto settings = slack::incident::parse_settings(
      slack::json_text(value_after(plan, stored, std::string(slack::incident::kSettingsKey))));
  if (settings) {
    warn_of_unknown_severities(file, *settings, plan);
    warn_of_alert_rules(stored, *settings, plan);
  }
  return plan;
}

nlohmann::json differences(const PlannedChange& change) {
  nlohmann::json out = nlohmann::json::array();
  add_differences(change.path, change.before, change.after, out);
  return out;
}

}  // namespace node
