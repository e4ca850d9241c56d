// Decodes text whose character set may be missing or wrong.
#pragma once

#include <string>
#include <string_view>

namespace slack {

[[nodiscard]] bool is_utf8(std::string_view bytes);

// Returns valid UTF-8 for any bytes, and drops none. The first of these that fits applies:
//
//   1. UTF-8, unless `charset` explains the bytes better, as ISO-2022-JP does its escapes.
//      The remains of a character that the sender has cut are read as in 3.
//   2. `charset`, if it is known and nearly all bytes are valid in it. ISO-8859-1 and
//      Windows-1252 fit any bytes, so they are read as in 3.
//   3. Windows-1252 for the bytes that are not UTF-8. A script can mix both in one text.
[[nodiscard]] std::string decode_text(std::string_view bytes, std::string_view charset = {});

}  // namespace slack
