// Keeps the configuration of alerts in memory for as long as it is current, once for all features.
#pragma once

#include <cstdint>
#include <string_view>

#include "slack/domain/alert/model/routing.h"

namespace slack::alerts {

// Whether a change to the document leaves the routes of all alerts as they are.
[[nodiscard]] bool is_apart_from_routes(std::string_view key, const AlertConfig& config);

// Fails while the rules are corrupt. The result lasts as long as the replica, and changes in the
// first call after one of its documents has changed.
[[nodiscard]] crdt::Result<const AlertConfig*> present_config(FeatureContext& context);
// Returns the latest that could be read, or nullptr.
[[nodiscard]] const AlertConfig* latest_config(FeatureContext& context);
// Changes whenever one of those two reads the configuration again.
[[nodiscard]] std::uint64_t config_generation(FeatureContext& context);

}  // namespace slack::alerts
