// `muster slack`: one slash command to any peer, signed as Slack would, and the answer drawn.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_slack(CLI::App& app, Action& action);

}  // namespace node::cli
