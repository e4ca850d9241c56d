#include "slack/domain/alert/model/present_config.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "slack/domain/incident/settings/store.h"
#include "slack/runtime/derived/settings_copy.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::alerts {
namespace {

constexpr std::chrono::seconds kIncompleteConfigAgeMax{30};

struct ConfigInForce : Follower {
  ConfigInForce() : Follower(documents::kShared.key(kFeatureKeys)) {}

  [[nodiscard]] bool is_current(crdt::Instant now) const {
    return config && !(config->is_incomplete && loaded_at + kIncompleteConfigAgeMax < now) &&
           std::ranges::all_of(stale,
                               [&](const auto& key) { return is_apart_from_routes(key, *config); });
  }

  std::optional<AlertConfig> config;
  crdt::Instant loaded_at;
  std::uint64_t generation = 0;
};

}  // namespace

bool is_apart_from_routes(std::string_view key, const AlertConfig& config) {
  if (!documents::kShared.has(key)) return true;
  key.remove_prefix(documents::kShared.prefix.size());
  if (key.starts_with(oncall::kScheduleKeys) || key.starts_with(oncall::kPolicyKeys)) {
    // Where a former name leads depends on which entries exist.
    return !config.renames.present_target.changed.contains(key.substr(key.rfind('/') + 1));
  }
  return key == kAppliedKey || key.starts_with(oncall::kPeopleKeys) ||
         key.starts_with(oncall::kTeamKeys) || key.starts_with(oncall::kRoomKeys);
}

crdt::Result<const AlertConfig*> present_config(FeatureContext& context) {
  auto& known = context.decoded_values().lasting<ConfigInForce>();
  if (!known.is_current(context.now().steady)) {
    Settings settings = settings_of(context);
    settings.declare = settings.resolve = {};  // The permissions restrict people.
    auto loaded = load_alert_config(context, std::move(settings));
    if (!loaded) return loaded.error();
    known.config = *std::move(loaded);
    known.loaded_at = context.now().steady;
    ++known.generation;
  }
  known.stale.clear();
  return &known.config.value();
}

const AlertConfig* latest_config(FeatureContext& context) {
  if (const auto loaded = present_config(context)) return *loaded;
  const auto& earlier = context.decoded_values().lasting<ConfigInForce>().config;
  return earlier ? &*earlier : nullptr;
}

std::uint64_t config_generation(FeatureContext& context) {
  return context.decoded_values().lasting<ConfigInForce>().generation;
}

}  // namespace slack::alerts
