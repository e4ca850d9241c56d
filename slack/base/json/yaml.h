// Converts YAML to the JSON value that it stands for, with libyaml and YAML 1.2's core schema.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace slack {

inline constexpr std::size_t kYamlCopiedBytesMax = 1 << 20;  // By all anchors and aliases, as JSON.

// The line on which each key and each item of a list begins, by a path such as "$.rules[0].match".
using PathLines = std::map<std::string, std::size_t, std::less<>>;

// Takes one document in UTF-8. Supports anchors and merge keys. Refuses repeated keys, and all tags
// but !!str. An error starts with the line and column, and quotes no value. Returns a discarded
// value if the text has no document.
[[nodiscard]] crdt::Result<nlohmann::json> parse_yaml(std::string_view text, std::size_t depth_max,
                                                      PathLines* lines = nullptr);

}  // namespace slack
