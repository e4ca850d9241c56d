// `muster sign-ins`: lists and revokes sign-ins to the console.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_sign_ins(CLI::App& app, Action& action);

}  // namespace node::cli
