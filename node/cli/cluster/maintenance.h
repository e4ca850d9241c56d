// `muster maintenance`: starts, lists and ends maintenance windows.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_maintenance(CLI::App& app, Action& action);

}  // namespace node::cli
