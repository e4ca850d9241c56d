// Removes settings from the text of a configuration file that a person has edited.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace node {

// Returns a text in UTF-8 whose value is `wanted`, which must be the value of `text` without some
// keys and list items. The rest keeps its layout, and every line with only a comment stays. Fails
// if removing text cannot give that value, as with some of YAML's anchors.
[[nodiscard]] crdt::Result<std::string> reduce_config_text(std::string_view text,
                                                           const nlohmann::json& wanted);

}  // namespace node
