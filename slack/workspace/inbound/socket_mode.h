// The messages of a Socket Mode connection. Reference: docs.slack.dev, "Using Socket Mode".
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "slack/workspace/inbound/request.h"

namespace slack {

inline constexpr std::string_view kOpenConnection = "apps.connections.open";
inline constexpr std::int64_t kSocketConnectionsMax = 10;  // Slack's limit for one app.

inline constexpr std::string_view kCommandEnvelope = "slash_commands";
inline constexpr std::string_view kInteractionEnvelope = "interactive";
inline constexpr std::string_view kEventEnvelope = "events_api";

// The first message of a connection.
struct SocketHello {
  std::int64_t connections = 0;  // Of the whole app, including this one.
};

// Announces that Slack will close the connection.
enum class SocketDisconnect {
  kRefresh,   // "warning", "refresh_requested" and unknown reasons: open another connection.
  kDisabled,  // Socket Mode was turned off in the app's settings.
  kTooMany,   // The app has more than kSocketConnectionsMax connections.
};

// A request that must be acknowledged within three seconds.
struct SocketEnvelope {
  std::string id;
  std::string type;
  std::string payload;  // JSON.
  bool accepts_response_payload = false;
  bool retry = false;  // Slack has tried to deliver it before.
};

// std::monostate stands for a malformed or unknown message, which needs no answer.
using SocketMessage = std::variant<std::monostate, SocketHello, SocketDisconnect, SocketEnvelope>;

[[nodiscard]] SocketMessage parse_socket_message(std::string_view text);

// Parses the payload of an envelope. `sent_at` becomes the request's `signed_at`. A request gets
// the same id as it would over HTTP.
[[nodiscard]] Request parse_envelope_payload(std::string_view type, std::string_view payload,
                                             crdt::WallTime sent_at);

// Returns the acknowledgement. `response` is a JSON object or empty. It is included only if the
// envelope accepts one.
[[nodiscard]] std::string envelope_ack(const SocketEnvelope& envelope, std::string_view response);

}  // namespace slack
