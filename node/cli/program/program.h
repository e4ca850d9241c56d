// Parses a command line and runs its command. Shared by `muster`, `muster-bench` and `muster-demo`,
// so that all have the same help, error messages, completion and exit codes.
#pragma once

#include <string>
#include <vector>

#include "node/cli/common/command.h"

namespace node::cli {

using DefineCommands = void (*)(CLI::App& app, Action& action);

// `words` are the arguments after the program's name. Returns the exit code. Does not throw.
[[nodiscard]] int run_program(DefineCommands define, const std::vector<std::string>& words);

}  // namespace node::cli
