// `muster demo`: three peers on this machine and a prompt that plays Slack.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_demo(CLI::App& app, Action& action);

}  // namespace node::cli
