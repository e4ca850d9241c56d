// `muster oncall`: shows who is on call, or a schedule's shifts.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_on_call(CLI::App& app, Action& action);

}  // namespace node::cli
