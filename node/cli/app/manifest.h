// `muster manifest`: prints the manifest from which Slack creates the app.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_manifest(CLI::App& app, Action& action);

}  // namespace node::cli
