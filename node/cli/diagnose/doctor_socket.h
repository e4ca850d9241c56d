// The findings of `muster doctor` about Socket Mode.
#pragma once

#include <chrono>

#include "node/findings/finding.h"
#include "node/net/slack_api_config.h"

namespace node::cli {

// Tests the app-level token, if there is one. Blocks for at most `timeout`. The URL that Slack
// returns is not dialled, so no request can reach this process.
[[nodiscard]] Findings examine_app_token(const SlackApiConfig& api,
                                         std::chrono::milliseconds timeout);

}  // namespace node::cli
