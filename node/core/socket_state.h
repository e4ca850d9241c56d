// The states of a peer's Socket Mode connection, and their names in /metrics.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace node {

enum class SocketState {
  kStandby,     // The peer is not ready or is draining.
  kConnecting,  // No attempt has failed since the last connection.
  kConnected,
  kUnreachable,   // The last attempt failed, or the connection was lost.
  kRefusedToken,  // Slack does not accept the app-level token.
  kDisabled,      // Socket Mode is turned off in the app's settings.
  kTooMany,       // The app has reached Slack's limit on connections.
};

inline constexpr std::string_view kSocketStateMetric = "muster_socket_mode_state";
inline constexpr std::pair<SocketState, std::string_view> kSocketStateLabels[] = {
    {SocketState::kStandby, R"({state="standby"})"},
    {SocketState::kConnecting, R"({state="connecting"})"},
    {SocketState::kConnected, R"({state="connected"})"},
    {SocketState::kUnreachable, R"({state="unreachable"})"},
    {SocketState::kRefusedToken, R"({state="refused_token"})"},
    {SocketState::kDisabled, R"({state="disabled"})"},
    {SocketState::kTooMany, R"({state="too_many_connections"})"},
};

// Reads the state from a response of /metrics. Returns nothing if the peer has no Socket Mode.
[[nodiscard]] inline std::optional<SocketState> socket_state_in(std::string_view metrics) {
  for (const auto& [state, label] : kSocketStateLabels) {
    const std::string line = std::string(kSocketStateMetric).append(label).append(" 1\n");
    if (metrics.contains(line)) return state;
  }
  return std::nullopt;
}

}  // namespace node
