// Turns bytes into UTF-8 without guessing. A text is in the character set that its byte order mark
// or its sender states, and otherwise in UTF-8. *Other bytes* are those that are not valid in it.
#pragma once

#include <string>
#include <string_view>

namespace slack {

[[nodiscard]] bool is_utf8(std::string_view bytes);

struct ConvertedText {
  std::string text;       // UTF-8, without a byte order mark.
  std::string_view rest;  // The input from the first of its other bytes on.
};

// For a file, which can state its character set only with a byte order mark.
[[nodiscard]] ConvertedText convert_text(std::string_view bytes);
// Keeps other bytes as they are. A byte order mark overrules `charset`, and an unknown `charset`
// counts as none.
[[nodiscard]] std::string recode_text(std::string_view bytes, std::string_view charset = {});

// Whether `text`, which recode_text() has made of `bytes`, may differ from what the sender meant:
// it has other bytes, or the bytes were UTF-8 although another character set was stated.
[[nodiscard]] bool may_be_misread(std::string_view bytes, std::string_view text);

// Writes each byte that is not UTF-8 as `prefix` and two hexadecimal digits, such as \xE9.
[[nodiscard]] std::string escape_other_bytes(std::string_view bytes,
                                             std::string_view prefix = "\\x");
// Whether the text has what that function writes.
[[nodiscard]] bool shows_other_bytes(std::string_view text);

// Recodes and escapes. Returns valid UTF-8 for any bytes, and drops none but a byte order mark.
[[nodiscard]] std::string decode_text(std::string_view bytes, std::string_view charset = {});

}  // namespace slack
