#include "slack/domain/incident/settings/store.h"
#include "slack/runtime/feature/shared_config.h"

#include <cstdint>
#include <optional>
#include <utility>

#include "slack/domain/incident/settings/tracker.h"
#include "slack/runtime/feature/decoded_values.h"
#include "slack/runtime/feature/documents.h"

namespace slack::incident {
namespace {

struct SettingsInForce {
  std::optional<std::uint64_t> version;
  Settings settings;
};

}  // namespace

const Settings& settings_of(FeatureContext& context) {
  static const std::string kKey(kSettingsDocument);
  auto& known = context.decoded_values().lasting<SettingsInForce>();
  known.settings.tracker = context.settings().of<TrackerSettings>().title;
  const auto version = context.version(kKey);
  if (!version || *version == known.version) return known.settings;
  const auto document = context.copy_of(kKey);
  if (!document) return known.settings;
  known.version = *version;
  auto parsed = parse_stored(config_value(*document), read_settings);
  if (parsed) {
    parsed->tracker = known.settings.tracker;
    known.settings = *std::move(parsed);
  } else {
    context.warn("ignored the invalid config key " + std::string(kSettingsKey) + ": " +
                 parsed.error().message);
  }
  return known.settings;
}

std::vector<Playbook> read_playbooks(FeatureContext& context) {
  const std::string prefix = documents::kShared.key(kPlaybookKeyPrefix);
  std::vector<Playbook> playbooks;
  for (const std::string& key : context.document_keys(prefix, {}, SIZE_MAX)) {
    if (playbooks.size() == kPlaybooksMax) break;  // Deleted ones keep their keys and do not count.
    const auto document = context.copy_of(key);
    if (!document) continue;
    auto playbook = parse_stored(config_value(*document), read_playbook);
    if (!playbook || !playbook->has_effect()) continue;
    playbook->name = key.substr(prefix.size());
    if (!is_setting_name(playbook->name)) continue;
    playbooks.push_back(*std::move(playbook));
  }
  return playbooks;
}

std::vector<LabelField> fields_of(FeatureContext& context) {
  const auto document = context.copy_of(documents::kShared.key(kFieldsKey));
  auto fields = document ? parse_stored(config_value(*document), read_fields) : document.error();
  return fields ? *std::move(fields) : std::vector<LabelField>();
}

crdt::Result<ReviewSettings> reviews_of(FeatureContext& context) {
  const auto document = context.copy_of(documents::kShared.key(kReviewsKey));
  if (!document) return document.error();
  return parse_stored(config_value(*document), read_review_settings);
}

}  // namespace slack::incident
