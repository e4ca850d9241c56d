// Converts YAML to the JSON value that it stands for, with libyaml and YAML 1.2's core schema.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <string_view>

#include "crdt/base/result.h"

namespace slack {

inline constexpr std::size_t kYamlCopiedBytesMax = 1 << 20;  // By all anchors and aliases, as JSON.

// Takes one document in UTF-8. Supports anchors and merge keys. Refuses repeated keys, and all tags
// but !!str. An error starts with the line and column, and quotes no value. Returns a discarded
// value if the text has no document.
[[nodiscard]] crdt::Result<nlohmann::json> parse_yaml(std::string_view text, std::size_t depth_max);

}  // namespace slack
