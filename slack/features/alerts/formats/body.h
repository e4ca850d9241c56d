// Reads the bodies that monitors and their templates produce: JSON, nearly JSON, and forms.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace slack::alerts {

// Escapes the line breaks, backslashes and quotes that a template has put into strings, and drops
// trailing commas. Leaves valid JSON as it is.
[[nodiscard]] std::string repaired_json(std::string_view text);

// Returns an object or a list. A form becomes an object. The error is that of parse_event_body().
[[nodiscard]] crdt::Result<nlohmann::json> parse_sent_body(std::string_view body);

}  // namespace slack::alerts
