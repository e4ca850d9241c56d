#include "slack/domain/incident/settings/store.h"

#include <utility>

namespace slack::incident {

const Settings& SettingsCache::get(FeatureContext& context) {
  static const std::string kKey(kSettingsDocument);
  const auto version = context.version(kKey);
  if (!version || *version == version_) return settings_;
  const auto document = context.copy_of(kKey);
  if (!document) return settings_;
  version_ = *version;
  auto parsed = parse_stored(config_value(*document), read_settings);
  if (parsed) {
    settings_ = *std::move(parsed);
  } else {
    context.warn("ignored the invalid config key " + std::string(kSettingsKey) + ": " +
                 parsed.error().message);
  }
  return settings_;
}

std::vector<Playbook> read_playbooks(FeatureContext& context) {
  const std::string prefix = "config/" + std::string(kPlaybookKeyPrefix);
  std::vector<Playbook> playbooks;
  for (const std::string& key : context.document_keys(prefix, {}, SIZE_MAX)) {
    if (playbooks.size() == kPlaybooksMax) break;  // Deleted ones keep their keys and do not count.
    const auto document = context.copy_of(key);
    if (!document) continue;
    auto playbook = parse_stored(config_value(*document), read_playbook);
    if (!playbook || (playbook->tasks.empty() && playbook->page.empty())) continue;
    playbook->name = key.substr(prefix.size());
    if (!is_setting_name(playbook->name)) continue;
    playbooks.push_back(*std::move(playbook));
  }
  return playbooks;
}

}  // namespace slack::incident
