// Reads the bodies that monitors and their templates produce: JSON, nearly JSON, and forms.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace slack::alerts {

// As decode_text(), but its escapes are valid in JSON's strings.
[[nodiscard]] std::string decode_json_body(std::string_view bytes);

struct RecodedBody {
  std::string text;              // It says the same without a character set. A form becomes JSON.
  bool has_other_bytes = false;  // See charset.h.
};

// `charset` also applies to a form's escapes.
[[nodiscard]] RecodedBody recode_body(std::string_view bytes, std::string_view charset);

// Escapes the line breaks, backslashes and quotes that a template has put into strings, and drops
// trailing commas. NaN and Infinity become strings. Leaves valid JSON as it is.
//
// Each string is read by itself, so that a title is the same whatever else its body has.
[[nodiscard]] std::string repaired_json(std::string_view text);

// Returns an object or a list. A form becomes an object, with a list for a repeated field.
[[nodiscard]] crdt::Result<nlohmann::json> parse_sent_body(std::string_view body);

}  // namespace slack::alerts
