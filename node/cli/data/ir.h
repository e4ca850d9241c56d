// `muster ir`: a client for the incident API.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_ir(CLI::App& app, Action& action);

}  // namespace node::cli
