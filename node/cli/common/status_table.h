// Draws aligned tables for the output of commands.
#pragma once

#include <string>
#include <vector>

#include "node/core/display_text.h"

namespace node::cli {

// Aligns the cells in columns, and indents each line by two spaces.
[[nodiscard]] std::string draw_rows(const std::vector<std::vector<std::string>>& rows);

}  // namespace node::cli
