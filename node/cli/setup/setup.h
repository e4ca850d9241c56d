// `muster setup`: creates the first peer and connects it to Slack.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_setup(CLI::App& app, Action& action);

}  // namespace node::cli
