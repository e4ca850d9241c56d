// Removes what a program has written for a terminal, and not for its reader.
#pragma once

#include <string>

namespace slack {

// Removes escape sequences, such as those for colors and links. REQUIRES valid UTF-8.
[[nodiscard]] std::string without_terminal_codes(std::string text);

// Also removes noncharacters such as U+FFFF, and control characters other than tabs and line
// breaks. The result is valid in XML. Accepts any bytes.
[[nodiscard]] std::string printable_text(std::string text);

}  // namespace slack
