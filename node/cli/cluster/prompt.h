// Questions at a terminal. Prompts go to standard error, and answers come from standard input.
#pragma once

#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace node::cli {

// Whether standard input is a terminal.
[[nodiscard]] bool can_prompt();

// Returns the answer without its line ending, or an Error at the end of the input.
[[nodiscard]] crdt::Result<std::string> prompt_line(std::string_view question);

// Asks for "yes", after a warning that the caller has printed. Returns false without a terminal.
[[nodiscard]] bool is_confirmed_at_terminal();

// Like prompt_line(), but the terminal does not show the answer. A signal that ends the process
// turns the echo back on first. REQUIRES can_prompt().
[[nodiscard]] crdt::Result<std::string> prompt_secret(std::string_view question);

}  // namespace node::cli
