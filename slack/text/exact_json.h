// JSON whose numbers keep their spelling, for values that belong to the user.
//
// A double cannot hold 1712345678.000100, 1.10 or a 30-digit integer as written. The tree therefore
// stores every number but a 64-bit integer as a binary node with the number's text. Only
// exact_json_text() writes such a node correctly.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "slack/text/json_reader.h"

namespace slack {

// Accepts what parse_json() accepts, which includes a leading byte order mark.
[[nodiscard]] std::optional<nlohmann::json> parse_exact_json(
    std::string_view text, std::size_t nesting_max = kJsonNestingMax);

// Equals json_text() for a tree without binary nodes.
[[nodiscard]] std::string exact_json_text(const nlohmann::json& value);

}  // namespace slack
