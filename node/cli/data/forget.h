// `muster forget`: purges events and stored replies before a date, or all data of one channel.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_forget(CLI::App& app, Action& action);

}  // namespace node::cli
