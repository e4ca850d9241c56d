// `muster invite`: prints a token that lets one new peer join.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_invite(CLI::App& app, Action& action);

}  // namespace node::cli
