// `muster slack`: sends one signed slash command to a peer and renders the response.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_slack(CLI::App& app, Action& action);

}  // namespace node::cli
