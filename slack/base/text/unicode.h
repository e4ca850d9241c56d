// Unicode normalization, for comparing typed words with keywords.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace slack {

enum class CharClass {
  kAscii,      // Printable ASCII, or a variant of it such as a full-width letter or a dash.
  kSpace,      // White space and control characters.
  kInvisible,  // Zero-width characters, direction marks and variation selectors.
  kSymbol,     // Emoji and other pictographs.
  kOther,
};

struct FoldedChar {
  CharClass kind = CharClass::kOther;
  char ascii = 0;  // The ASCII equivalent of a kAscii character, in its original case.
};

[[nodiscard]] FoldedChar fold_char(std::uint32_t code_point);

// Whether it is a letter, a digit or a combining mark of any script.
[[nodiscard]] bool is_word_char(std::uint32_t code_point);

// Returns the NFKC case folding of `text`, without invisible characters. Accepts any bytes.
[[nodiscard]] std::string casefold(std::string_view text);

// Removes accents, and then every character that is still outside ASCII. Accepts any bytes.
[[nodiscard]] std::string to_ascii(std::string_view text);

}  // namespace slack
