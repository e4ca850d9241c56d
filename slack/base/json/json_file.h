// Parses a JSON or YAML file that a person edited. Unlike parse_json(), it reads a byte order
// mark, locates syntax errors and refuses repeated keys.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "slack/base/json/yaml.h"

namespace slack {

inline constexpr std::size_t kJsonFileDepthMax = 16;  // No file format needs more than 6.

enum class RepeatedKeys { kRefuse, kKeepLastInArrays };

// Accepts what decode_text_file() does. An error quotes no value.
[[nodiscard]] crdt::Result<nlohmann::json> parse_json_file(
    std::string_view bytes, RepeatedKeys repeated = RepeatedKeys::kRefuse);

// Like parse_json_file(), but reads YAML unless the text starts like JSON. Fills `lines`, if
// that is given.
[[nodiscard]] crdt::Result<nlohmann::json> parse_edited_file(std::string_view bytes,
                                                             PathLines* lines = nullptr);
// Whether parse_edited_file() finds no value, as in a file with only comments.
[[nodiscard]] bool is_empty_edited_file(std::string_view bytes);

// Takes UTF-8, or UTF-16 with a byte order mark, and returns UTF-8 without one. The error gives the
// line and column of the first other byte or NUL.
[[nodiscard]] crdt::Result<std::string> decode_text_file(std::string_view bytes);

}  // namespace slack
