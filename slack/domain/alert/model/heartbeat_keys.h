// Where heartbeats are stored, and the labels of their alerts.
// See slack/features/alerts/heartbeats/heartbeat.h.
#pragma once

#include <string>
#include <string_view>

#include "slack/base/text/labels.h"

namespace slack::alerts {

inline constexpr std::string_view kBeatSenderPath = "by";

// Adds to the labels that the heartbeat's entry gives.
inline void add_heartbeat_labels(Labels& labels, const std::string& name) {
  if (label_value(labels, "severity").empty()) set_label(labels, "severity", "error");
  if (!labels.contains("alertname")) labels.emplace("alertname", "HeartbeatMissing");
  set_label(labels, "heartbeat", name);
  set_label(labels, "integration", "heartbeat");
}

}  // namespace slack::alerts
