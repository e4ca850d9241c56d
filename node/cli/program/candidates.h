// Completes a partly typed command line from the program's own commands and options.
#pragma once

#include <string>
#include <vector>

#include "node/cli/common/command.h"

namespace node::cli {

struct Completion {
  std::string word;
  std::string description{};
};

// `words` follows the program's name, and its last element is the word to complete, which may be
// empty. An empty result leaves it to the shell to complete a file name.
[[nodiscard]] std::vector<Completion> complete_line(const CLI::App& program,
                                                    const std::vector<std::string>& words);

}  // namespace node::cli
