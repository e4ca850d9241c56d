// `muster alerts test`: shows which rule an alert would take, and what would happen.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_alerts(CLI::App& app, Action& action);

}  // namespace node::cli
