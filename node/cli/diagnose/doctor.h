// `muster doctor`: checks a running or stopped peer, and reports problems with their fixes.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_doctor(CLI::App& app, Action& action);

}  // namespace node::cli
