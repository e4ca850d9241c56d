#include "node/admin/apply_plan.h"

#include <algorithm>
#include <set>

#include "node/admin/config_key.h"
#include "slack/incident/fold/definition.h"
#include "slack/incident/settings/store.h"
#include "slack/incident/settings/value_reader.h"
#include "slack/text/ascii.h"
#include "slack/text/json_reader.h"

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

// Old incidents can have a severity that is no longer configured, so this is not an error.
void warn_of_unknown_severities(const nlohmann::json& file, const StoredSettings& stored,
                                ApplyPlan& plan) {
  namespace incident = slack::incident;
  const auto current = stored.find(std::string(incident::kSettingsKey));
  const auto settings = incident::parse_settings(slack::json_text(
      file.value("settings", current == stored.end() ? nlohmann::json() : current->second.value)));
  for (const auto& item : slack::child(file, "models").items()) {
    auto model = incident::parse_model(item.key(), slack::json_text(item.value()));
    if (!model || !settings) continue;
    for (const std::string& value : model->filter[incident::Dimension::kSeverity]) {
      const auto is_named = [&](const incident::Severity& severity) {
        return severity.name == value || slack::to_lower(severity.label) == value;
      };
      if (value.empty() || std::ranges::any_of(settings->severities, is_named)) continue;
      plan.warnings.push_back("$.models." + item.key() + ".filter.severity: \"" + value +
                              "\" is not a configured severity");
    }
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
  const slack::incident::ValueReader root(file, error);
  if (root["version"].present() && file["version"] != 1) {
    root["version"].fail("this release reads version 1");
  }
  root.expect_keys({"models", "playbooks", "settings", "version"});
  if (error) return *error;
  ApplyPlan plan;
  for (const NamedSection& section : kNamedSections) {
    const nlohmann::json* items = slack::member(file, section.name);
    if (items == nullptr) continue;
    if (const auto planned = plan_section(section, *items, stored, prune, plan); !planned) {
      return planned.error();
    }
  }
  if (const nlohmann::json* settings = slack::member(file, "settings")) {
    const auto planned =
        plan_key(std::string(slack::incident::kSettingsKey), "$.settings", *settings, stored, plan);
    if (!planned) return planned.error();
  }
  warn_of_unknown_severities(file, stored, plan);
  return plan;
}

nlohmann::json differences(const PlannedChange& change) {
  nlohmann::json out = nlohmann::json::array();
  add_differences(change.path, change.before, change.after, out);
  return out;
}

}  // namespace node
