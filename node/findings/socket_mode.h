// The findings about a running peer's Socket Mode connection.
#pragma once

#include <string_view>

#include "node/findings/finding.h"

namespace node {

inline constexpr const char* kReplaceAppToken =
    "Create a token with the scope connections:write under \"Basic Information\" > \"App-Level "
    "Tokens\" of your app, and put it where slack.app_token_file or app_token_env points. The "
    "peer reloads a file automatically; a variable needs a restart";
inline constexpr const char* kCheckSocketRoute =
    "Check that this machine can reach Slack, and that any firewall or proxy allows "
    "WebSockets. The peer's log has the details, and it retries automatically";

// Reports a connection that is down. `metrics` is a running peer's response to /metrics.
[[nodiscard]] Findings check_socket_mode(std::string_view metrics);

}  // namespace node
