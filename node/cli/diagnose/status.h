// `muster status`: prints a running peer's status as text or JSON.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_status(CLI::App& app, Action& action);

}  // namespace node::cli
