// Keeps the configuration of alerts in memory for as long as it is current.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "slack/domain/alert/routing.h"
#include "slack/domain/incident/settings/store.h"

namespace slack::alerts {

// Whether a change to the document leaves the routes of all alerts as they are.
[[nodiscard]] bool is_apart_from_routes(std::string_view key, const AlertConfig& config);

// It reads the log itself, because a feature's cursor can lag.
class AlertConfigCache {
 public:
  explicit AlertConfigCache(FeatureContext& context) : context_(context) {}

  // Fails while the rules are corrupt. The result is valid until the next call.
  [[nodiscard]] crdt::Result<const AlertConfig*> current();
  // Returns the latest that could be read, or nullptr.
  [[nodiscard]] const AlertConfig* latest();
  // Changes whenever the configuration is read again.
  [[nodiscard]] std::uint64_t generation() const { return generation_; }

 private:
  [[nodiscard]] bool is_current();

  FeatureContext& context_;
  SettingsCache settings_;
  std::optional<AlertConfig> config_;
  std::optional<std::uint64_t> current_at_row_;
  crdt::Instant loaded_at_;
  std::uint64_t generation_ = 0;
};

}  // namespace slack::alerts
