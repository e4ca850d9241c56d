// Helpers for text that a person typed or pasted. They accept any bytes.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace slack {

// Includes no-break and zero-width spaces, which arrive with pasted text.
[[nodiscard]] bool is_unicode_space(char32_t point);

// Includes line separators and the characters that override the text direction.
[[nodiscard]] bool is_unicode_control(char32_t point);

[[nodiscard]] std::string_view trim_typed(std::string_view text);

// Removes byte order marks and white space, including no-break spaces, from both ends of a
// setting or a secret.
[[nodiscard]] std::string_view without_padding(std::string_view text);

// Replaces Unicode's dashes and spaces with those of ASCII, and drops marks of the text direction.
[[nodiscard]] std::string with_plain_punctuation(std::string_view text);

// Invalid bytes become U+FFFD.
[[nodiscard]] std::u32string to_code_points(std::string_view text);

// At least four hexadecimal digits in upper case, as written after "U+".
[[nodiscard]] std::string code_point_digits(char32_t point);

// Quotes text for an error message. The result is short, valid UTF-8 without control characters.
[[nodiscard]] std::string quote_typed(std::string_view text);

[[nodiscard]] inline bool is_control(char c) {
  return static_cast<unsigned char>(c) < 0x20 || c == 0x7f;
}

// Replaces control characters with escapes such as \n and \x1b.
[[nodiscard]] std::string escape_control(std::string_view text);

// Makes text safe within an element or attribute of HTML or XML. Control characters other than line
// feeds become spaces.
[[nodiscard]] std::string escape_xml(std::string_view text);

// Whether `text` may name a peer, a cluster, a token or an endpoint: 1 to 64 letters, digits, dots,
// dashes and underscores.
[[nodiscard]] bool is_name(std::string_view text);

// Whether `text` is an http or https address in ASCII that no markup or header needs to escape,
// apart from its ampersands.
[[nodiscard]] bool is_web_address(std::string_view text);

// Returns the entry of `known` that is the fewest edits from `typed`, or "" if none resembles it.
[[nodiscard]] std::string nearest_of(std::string_view typed, const std::vector<std::string>& known);

}  // namespace slack
