// `muster forget`: forgets events and answers before their time is over, or all of one channel.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_forget(CLI::App& app, Action& action);

}  // namespace node::cli
