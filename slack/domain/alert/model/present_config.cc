#include "slack/domain/alert/model/present_config.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "slack/domain/incident/settings/store.h"
#include "slack/runtime/feature/decoded_values.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::alerts {
namespace {

constexpr std::uint64_t kConfigRowsScannedMax = 2000;  // Reading it again is then cheaper.
constexpr std::chrono::seconds kIncompleteConfigAgeMax{30};

struct ConfigInForce {
  std::optional<AlertConfig> config;
  std::optional<std::uint64_t> current_at_row;
  crdt::Instant loaded_at;
  crdt::Instant checked_at;
  std::uint64_t generation = 0;
};

// It has too many documents to compare their versions, so the log shows whether one has changed.
bool is_current_config(FeatureContext& context, const ConfigInForce& known) {
  const std::uint64_t head = context.log_head();
  // A pass can write any number of rows itself, and relies on keeping its configuration meanwhile.
  const bool is_same_pass = known.checked_at == context.now().steady;
  if (!known.config || !known.current_at_row ||
      (!is_same_pass && head - *known.current_at_row > kConfigRowsScannedMax) ||
      (known.config->is_incomplete &&
       known.loaded_at + kIncompleteConfigAgeMax < context.now().steady)) {
    return false;
  }
  if (head == *known.current_at_row) return true;
  bool is_unchanged = true;
  const auto scanned = context.scan_log(*known.current_at_row, [&](auto, const crdt::LogRow& row) {
    is_unchanged = std::ranges::all_of(row.documents, [&](const std::string& key) {
      return is_apart_from_routes(key, known.config.value());
    });
    return is_unchanged;
  });
  return scanned && is_unchanged;
}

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
  if (!is_current_config(context, known)) {
    known.current_at_row.reset();
    Settings settings = settings_of(context);
    settings.declare = settings.resolve = {};  // The permissions restrict people.
    auto loaded = load_alert_config(context, std::move(settings));
    if (!loaded) return loaded.error();
    known.config = *std::move(loaded);
    known.loaded_at = context.now().steady;
    ++known.generation;
  }
  known.current_at_row = context.log_head();
  known.checked_at = context.now().steady;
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
