// Parses a JSON or YAML file that a person edited. Unlike parse_json(), it detects the encoding,
// locates syntax errors and refuses repeated keys.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace slack {

inline constexpr std::size_t kJsonFileDepthMax = 16;  // No file format needs more than 6.

enum class RepeatedKeys { kRefuse, kKeepLastInArrays };

// Accepts UTF-8 and UTF-16, with or without a byte order mark. An error quotes no value.
[[nodiscard]] crdt::Result<nlohmann::json> parse_json_file(
    std::string_view bytes, RepeatedKeys repeated = RepeatedKeys::kRefuse);

// Like parse_json_file(), but reads YAML unless the text starts like JSON.
[[nodiscard]] crdt::Result<nlohmann::json> parse_edited_file(std::string_view bytes);
// Whether parse_edited_file() finds no value, as in a file with only comments.
[[nodiscard]] bool is_empty_edited_file(std::string_view bytes);

// Converts UTF-8 or UTF-16 to UTF-8 without a byte order mark. Refuses text with a NUL.
[[nodiscard]] crdt::Result<std::string> decode_text_file(std::string_view bytes);

}  // namespace slack
