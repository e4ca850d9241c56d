// `muster completion`: prints a shell's completion script, and answers that script's queries.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "node/cli/common/command.h"

namespace node::cli {

// The scripts run `muster __complete WORD...`. CLI11 must not parse those words.
inline constexpr std::string_view kCompleteArgument = "__complete";

void add_completion(CLI::App& app, Action& action);

// Prints one candidate per line, followed by a tab and its description.
void print_completions(const CLI::App& program, const std::vector<std::string>& words);

}  // namespace node::cli
