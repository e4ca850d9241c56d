// Reads text as code points. Every function accepts any bytes: a byte that starts no valid sequence
// counts as one U+FFFD, as in browsers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace slack {

inline constexpr std::string_view kReplacement = "\xEF\xBF\xBD";  // U+FFFD

struct CodePoint {
  std::uint32_t value = 0;
  std::size_t bytes = 1;  // How many bytes it took.
  bool valid = true;      // False: the byte is not UTF-8 and value is U+FFFD.
};

// The code point at the front. REQUIRES a non-empty text.
[[nodiscard]] CodePoint first_code_point(std::string_view text);

// How many bytes at the front are ASCII.
[[nodiscard]] std::size_t ascii_bytes(std::string_view text);

// How many code points.
[[nodiscard]] std::size_t utf8_length(std::string_view text);

// Valid UTF-8: what is not becomes U+FFFD, the rest stays.
[[nodiscard]] std::string to_valid_utf8(std::string_view text);

// REQUIRES a Unicode scalar value.
void append_code_point(std::string& text, char32_t point);

}  // namespace slack
