#include "slack/domain/alert/config_cache.h"

#include <algorithm>
#include <utility>

#include "slack/runtime/feature/shared_config.h"

namespace slack::alerts {
namespace {

constexpr std::uint64_t kConfigRowsScannedMax = 2000;  // Reading it again is then cheaper.
constexpr std::chrono::seconds kConfigAgeMax{30};      // For a key that was corrupt.

}  // namespace

bool is_apart_from_routes(std::string_view key, const AlertConfig& config) {
  if (!key.starts_with(kSharedKeyPrefix)) return true;
  key.remove_prefix(kSharedKeyPrefix.size());
  if (key.starts_with(oncall::kScheduleKeys) || key.starts_with(oncall::kPolicyKeys)) {
    // Where a former name leads depends on which entries exist.
    return !config.renames.present_target.changed.contains(key.substr(key.rfind('/') + 1));
  }
  return key == kAppliedKey || key.starts_with(oncall::kPeopleKeys) ||
         key.starts_with(oncall::kTeamKeys) || key.starts_with(oncall::kRoomKeys);
}

bool AlertConfigCache::is_current() {
  const std::uint64_t head = context_.log_head();
  if (!current_at_row_ || head - *current_at_row_ > kConfigRowsScannedMax ||
      loaded_at_ + kConfigAgeMax < context_.now().steady) {
    return false;
  }
  if (head == *current_at_row_) return true;
  bool is_unchanged = true;
  const auto scanned = context_.scan_log(*current_at_row_, [&](auto, const crdt::LogRow& row) {
    is_unchanged = std::ranges::all_of(row.documents, [&](const std::string& key) {
      return is_apart_from_routes(key, config_.value());
    });
    return is_unchanged;
  });
  return scanned && is_unchanged;
}

crdt::Result<const AlertConfig*> AlertConfigCache::current() {
  if (!is_current()) {
    current_at_row_.reset();
    Settings settings = settings_.get(context_);
    settings.declare = settings.resolve = {};  // The permissions restrict people.
    auto loaded = load_alert_config(context_, std::move(settings));
    if (!loaded) return loaded.error();
    config_ = *std::move(loaded);
    loaded_at_ = context_.now().steady;
    ++generation_;
  }
  current_at_row_ = context_.log_head();
  return &config_.value();
}

const AlertConfig* AlertConfigCache::latest() {
  const auto loaded = current();
  return loaded ? *loaded : config_ ? &*config_ : nullptr;
}

}  // namespace slack::alerts
