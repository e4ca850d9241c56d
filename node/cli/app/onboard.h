// `muster onboard`: loads users' pairs and pictures into the cluster. See docs/guides/personas.md.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_onboard(CLI::App& app, Action& action);

}  // namespace node::cli
