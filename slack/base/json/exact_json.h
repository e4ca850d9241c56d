// JSON whose numbers keep their spelling, for values that belong to the user.
//
// A double cannot hold 1712345678.000100, 1.10 or a 30-digit integer as written. The tree therefore
// stores every number but a 64-bit integer as a binary node with the number's text. Only
// exact_json_text() writes such a node correctly.
#pragma once

#include <cstddef>
#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "slack/base/json/json_reader.h"

namespace slack {

// Accepts what parse_json() accepts, which includes a leading byte order mark. It does not limit
// the number of values, so the caller must limit the size of untrusted text.
[[nodiscard]] std::optional<nlohmann::json> parse_exact_json(
    std::string_view text, std::size_t nesting_max = kJsonNestingMax);

enum class JsonItems { kDone, kStopped, kInvalid, kTooMany };
using OnJsonItem = std::function<bool(const nlohmann::json& item)>;  // Returns false to stop.

// Visits the items of the array `name` in the object `text`, holding only one item at a time.
// Returns kTooMany rather than hold more than kJsonValuesMax values, and kInvalid if the text is
// malformed or lacks the array. Items before a syntax error have been visited by then.
[[nodiscard]] JsonItems read_json_items(std::string_view text, std::string_view name,
                                        const OnJsonItem& visit);

// Equals json_text() for a tree without binary nodes.
[[nodiscard]] std::string exact_json_text(const nlohmann::json& value);

}  // namespace slack
