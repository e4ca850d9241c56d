// The checks of `muster doctor` that concern the Slack app's settings and the bot token.
#pragma once

#include <chrono>

#include "node/config/config.h"
#include "node/findings/finding.h"
#include "node/net/slack_api_config.h"

namespace node::cli {

[[nodiscard]] Findings check_slack_settings(const Config& config);

// Tests the bot token with auth.test, which changes nothing. Blocks for at most `timeout`.
[[nodiscard]] Findings examine_slack_api(const SlackApiConfig& api,
                                         std::chrono::milliseconds timeout);

}  // namespace node::cli
