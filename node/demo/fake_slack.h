// `muster fake-slack`: runs the fake Slack on its own, for peers that the user starts.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_fake_slack(CLI::App& app, Action& action);

}  // namespace node::cli
