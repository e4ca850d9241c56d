// Draws the task commands of a plan.
//
// Users do not wait for an answer before their next command. Each new task has a unique text, so a
// command that is applied twice is visible. Some commands come in bursts, in which several users
// change one task within a second on different peers.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "simulation/plan/plan.h"

namespace simulation {

[[nodiscard]] std::vector<Command> draw_commands(const Options& options);

// Whether the checkers can predict what the command writes. That holds for every generated command.
[[nodiscard]] bool is_predictable(const Command& command);

// Returns "done 3" for "/ir done 3" and for "done 3".
[[nodiscard]] std::string_view without_slash_command(std::string_view text);
// Replaces each "\n" in a step's text with a line break.
[[nodiscard]] std::string with_line_breaks(std::string text);

}  // namespace simulation
