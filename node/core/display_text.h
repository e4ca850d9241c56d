// Formats values for people to read, in a terminal, a log or the console.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "slack/base/text/typed_text.h"

namespace node {

// "1 change", "2 changes".
[[nodiscard]] inline std::string plural(std::uint64_t count, const std::string& noun) {
  return std::to_string(count) + " " + noun + (count == 1 ? "" : "s");
}

// "1.5 GiB".
[[nodiscard]] std::string size_text(std::uint64_t bytes);

using slack::escape_control;
using slack::is_control;

}  // namespace node
