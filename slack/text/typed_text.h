// Helpers for text that a person typed or pasted. They accept any bytes.
#pragma once

#include <string>
#include <string_view>

namespace slack {

// Includes no-break and zero-width spaces, which arrive with pasted text.
[[nodiscard]] bool is_unicode_space(char32_t point);

// Includes line separators and the characters that override the text direction.
[[nodiscard]] bool is_unicode_control(char32_t point);

[[nodiscard]] std::string_view trim_typed(std::string_view text);

// Invalid bytes become U+FFFD.
[[nodiscard]] std::u32string to_code_points(std::string_view text);

// At least four hexadecimal digits in upper case, as written after "U+".
[[nodiscard]] std::string code_point_digits(char32_t point);

// Quotes text for an error message. The result is short, valid UTF-8 without control characters.
[[nodiscard]] std::string quote_typed(std::string_view text);

}  // namespace slack
