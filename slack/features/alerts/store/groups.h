// Turns the deliveries of a group of alerts into firings, resolutions and omissions.
#pragma once

#include "slack/features/alerts/show/placement.h"

namespace slack::alerts {

// Each source and each sender has groups of its own.
[[nodiscard]] std::string grouped_record_key(std::string_view actor, std::string_view token,
                                             const Payload& payload, const Alert& alert);

// Takes a delivery of Alertmanager or Grafana. After an error, part of it may be stored. Repeating
// it completes the rest.
[[nodiscard]] crdt::Result<Receipt> receive_group(const Intake& intake, Payload payload);

}  // namespace slack::alerts
