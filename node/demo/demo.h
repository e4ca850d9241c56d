// `muster demo`: runs three local peers and a prompt that acts as Slack.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_demo(CLI::App& app, Action& action);

}  // namespace node::cli
