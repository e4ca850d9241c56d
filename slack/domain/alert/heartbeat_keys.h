// Where heartbeats are stored. See slack/features/alerts/heartbeats/heartbeat.h.
#pragma once

#include <string_view>

namespace slack::alerts {

inline constexpr std::string_view kHeartbeatKeys = "incident/heartbeats/";
inline constexpr std::string_view kBeatKeyPrefix = "alert/beat/";
inline constexpr std::string_view kBeatSenderPath = "by";

}  // namespace slack::alerts
