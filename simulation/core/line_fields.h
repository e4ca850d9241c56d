// Splits a line of a plan into words and fields. Spaces and tabs separate them.
#pragma once

#include <map>
#include <string_view>

namespace simulation {

// Removes the line's comment, and the blanks at both ends. A word that starts with '#' begins a
// comment. After "text=", only a lone '#' outside double quotes does, so "done #3" stays whole.
[[nodiscard]] std::string_view without_comment(std::string_view line);

// Reads "name=value ...". The field "text" takes the rest of the line.
using LineFields = std::map<std::string_view, std::string_view>;
[[nodiscard]] LineFields parse_line_fields(std::string_view line);

}  // namespace simulation
