// `muster bench`: replaces this process with `muster-bench` (node/bench), which parses the line and
// also answers --help and shell completion for it.
#pragma once

#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/cli/common/command.h"

namespace node::cli {

// Lists the command in `app`, without subcommands or options.
void add_bench(CLI::App& app, Action& action);

// Whether the arguments run the command, or ask to complete a word that follows it.
[[nodiscard]] bool is_bench_line(const std::vector<std::string>& words);

// Returns an exit code only if `muster-bench` cannot be started.
[[nodiscard]] int exec_bench(const std::vector<std::string>& words);

// For `muster-bench`: returns the `muster` that started it, or else the one installed with it.
[[nodiscard]] crdt::Result<std::string> find_bench_server();

}  // namespace node::cli
