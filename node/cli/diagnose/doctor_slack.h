// What `muster doctor` finds about this peer's calls of Slack: no token, none that Slack takes, or
// no way there.
//
// Shape    calls auth.test, which changes nothing and says whose the token is.
// Thread   one; blocking, within the given time.
#pragma once

#include <chrono>
#include <vector>

#include "node/net/slack_api_config.h"
#include "node/state/findings.h"

namespace node::cli {

[[nodiscard]] std::vector<Finding> examine_slack_api(const SlackApiConfig& api,
                                                     std::chrono::milliseconds patience);

}  // namespace node::cli
