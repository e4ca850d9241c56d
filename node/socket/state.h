// The state of a peer's Socket Mode connection, and how /metrics shows it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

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

struct SocketCounters {
  std::uint64_t connections = 0;
  std::uint64_t envelopes = 0;
  std::uint64_t unacknowledged = 0;
};

[[nodiscard]] std::string socket_metrics(SocketState state, const SocketCounters& counters);

// Reads the state from a response of /metrics. Returns nothing if the peer has no Socket Mode.
[[nodiscard]] std::optional<SocketState> socket_state_in(std::string_view metrics);

}  // namespace node
