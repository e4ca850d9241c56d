// Formats values for people to read, in a terminal, a log or the console.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace node {

// "1 change", "2 changes".
[[nodiscard]] inline std::string plural(std::uint64_t count, const std::string& noun) {
  return std::to_string(count) + " " + noun + (count == 1 ? "" : "s");
}

// "1.5 GiB".
[[nodiscard]] std::string size_text(std::uint64_t bytes);

[[nodiscard]] inline bool is_control(char c) {
  return static_cast<unsigned char>(c) < 0x20 || c == 0x7f;
}

// Replaces control characters with escapes such as \n and \x1b.
[[nodiscard]] std::string escape_control(std::string_view text);

}  // namespace node
