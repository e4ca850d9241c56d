// `muster init`: creates a peer's identity and initial configuration.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_init(CLI::App& app, Action& action);

}  // namespace node::cli
