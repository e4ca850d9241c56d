// Reads the bodies that monitors and their templates produce: JSON, nearly JSON, and forms.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace slack::alerts {

// Returns UTF-8 without a byte order mark. Recognizes UTF-16, and is otherwise decode_text().
[[nodiscard]] std::string decode_body(std::string_view bytes, std::string_view charset = {});
// Returns a body that says the same without `charset`, which also applies to a form's escapes.
[[nodiscard]] std::string recoded_body(std::string_view bytes, std::string_view charset);

// Escapes the line breaks, backslashes and quotes that a template has put into strings, and drops
// trailing commas. NaN and Infinity become strings. Leaves valid JSON as it is.
//
// Each string is read by itself, so that a title is the same whatever else its body has.
[[nodiscard]] std::string repaired_json(std::string_view text);

// Returns an object or a list. A form becomes an object, with a list for a repeated field.
[[nodiscard]] crdt::Result<nlohmann::json> parse_sent_body(std::string_view body);

// Returns the body as release 0.5.0 read it, or nothing if that cannot have differed.
[[nodiscard]] std::optional<nlohmann::json> former_body(std::string_view bytes);

}  // namespace slack::alerts
