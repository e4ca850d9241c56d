#include "slack/domain/incident/settings/store.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <ranges>
#include <utility>

#include "slack/domain/incident/settings/tracker.h"
#include "slack/runtime/derived/derived.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::incident {
namespace {

struct SettingsInForce {
  std::optional<std::uint64_t> version;
  Settings settings;
};

struct StoredPlaybooks : Follower {
  StoredPlaybooks() : Follower(documents::kShared.key(kPlaybookKeyPrefix)) {}

  void update(const std::string& key, const crdt::Document& document) {
    const std::string name = key.substr(prefix.size());
    used.append_range(std::views::as_rvalue(beyond_limit));
    std::erase_if(used, [&](const Playbook& one) { return one.name == name; });
    auto playbook = parse_stored(config_value(document), read_playbook);
    if (playbook && playbook->has_effect() && is_setting_name(name)) {
      playbook->name = name;
      for (const crdt::Leaf& leaf : document.leaves()) {
        const crdt::WallTime written{std::chrono::microseconds(leaf.timestamp.micros)};
        playbook->stored_at = std::max(playbook->stored_at, written);
      }
      used.insert(std::ranges::lower_bound(used, name, {}, &Playbook::name), *std::move(playbook));
    }
    beyond_limit.assign_range(used | std::views::drop(kPlaybooksMax) | std::views::as_rvalue);
    used.resize(used.size() - beyond_limit.size());
  }

  std::vector<Playbook> used;
  std::vector<Playbook> beyond_limit;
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

const std::vector<Playbook>& read_playbooks(FeatureContext& context) {
  return derived<StoredPlaybooks>(context).used;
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
