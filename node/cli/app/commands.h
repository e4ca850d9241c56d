// The subcommands that manage the Slack app and the status page, and that rehearse.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_onboard(CLI::App& app, Action& action);
void add_personas(CLI::App& app, Action& action);
void add_rehearse(CLI::App& app, Action& action);
void add_status_page(CLI::App& app, Action& action);

}  // namespace node::cli
