// Writes JSON values as YAML for people to read and edit. parse_yaml() is the inverse.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

namespace slack {

// Returns the lines of "key: value". What fits on one line is written in the flow style. Keys that
// say what an object is come first, and the others follow in alphabetical order.
[[nodiscard]] std::string yaml_entry(std::string_view key, const nlohmann::json& value,
                                     std::size_t indent = 0);

// Returns lines that start with "#". Accepts any bytes.
[[nodiscard]] std::string yaml_comment(std::string_view text, std::size_t indent = 0);

}  // namespace slack
