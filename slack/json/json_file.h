// Reads a JSON file that a person edited. Unlike parse_json(), it detects the encoding, locates
// syntax errors and keeps duplicate keys, so that the caller can report them.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"

namespace slack {

inline constexpr std::size_t kJsonFileDepthMax = 16;  // No file format needs more than 6.

struct JsonNode {
  enum class Type { kNull, kBoolean, kNumber, kString, kArray, kObject };

  Type type = Type::kNull;
  std::string key;                // The name in the enclosing object.
  std::string text;               // The value of a string. Other scalar values are dropped.
  std::vector<JsonNode> members;  // Of an object, in file order. Array elements are dropped.

  // For error messages: "a string".
  [[nodiscard]] std::string_view type_name() const;
};

// Accepts UTF-8 and UTF-16, with or without a byte order mark.
[[nodiscard]] crdt::Result<JsonNode> read_json_file(std::string_view bytes);
// Like read_json_file(), but returns all values. Refuses a repeated key outside arrays.
[[nodiscard]] crdt::Result<nlohmann::json> parse_json_file(std::string_view bytes);

}  // namespace slack
