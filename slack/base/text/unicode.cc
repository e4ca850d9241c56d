#include "slack/base/text/unicode.h"

#include <utf8proc.h>

#include <cstdlib>

#include "crdt/base/check.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"

namespace slack {
namespace {

// Returns the NFKC form without invisible characters, with one more option of utf8proc applied.
std::string normalized_text(std::string_view text, int option) {
  const std::string valid = to_valid_utf8(text);
  const auto options = static_cast<utf8proc_option_t>(UTF8PROC_STABLE | UTF8PROC_COMPOSE |
                                                      UTF8PROC_COMPAT | UTF8PROC_IGNORE | option);
  utf8proc_uint8_t* mapped = nullptr;
  const auto size = utf8proc_map(reinterpret_cast<const utf8proc_uint8_t*>(valid.data()),
                                 static_cast<utf8proc_ssize_t>(valid.size()), &mapped, options);
  CHECK(size >= 0);
  std::string out(reinterpret_cast<const char*>(mapped), static_cast<std::size_t>(size));
  std::free(mapped);
  return out;
}

}  // namespace

FoldedChar fold_char(std::uint32_t code_point) {
  if (code_point <= 0x20 || (code_point >= 0x7F && code_point <= 0xA0)) return {CharClass::kSpace};
  if (code_point < 0x7F) return {CharClass::kAscii, static_cast<char>(code_point)};
  // Punctuation that NFKC does not map to one ASCII character.
  if (code_point == U'−') return {CharClass::kAscii, '-'};
  if (code_point == U'。' || code_point == U'…') return {CharClass::kAscii, '.'};
  if (code_point == U'、') return {CharClass::kAscii, ','};
  if (code_point == U'’') return {CharClass::kAscii, '\''};

  const auto point = static_cast<utf8proc_int32_t>(code_point);
  const utf8proc_property_t& property = *utf8proc_get_property(point);
  if (property.ignorable) return {CharClass::kInvisible};
  if (property.category == UTF8PROC_CATEGORY_PD) return {CharClass::kAscii, '-'};
  if (property.category >= UTF8PROC_CATEGORY_ZS && property.category <= UTF8PROC_CATEGORY_ZP) {
    return {CharClass::kSpace};
  }
  utf8proc_int32_t first = 0;
  const auto options = static_cast<utf8proc_option_t>(UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT);
  int boundary = 0;
  // The buffer holds one code point, and the result is the length of the whole decomposition.
  const auto length = utf8proc_decompose_char(point, &first, 1, options, &boundary);
  if (length == 1 && first > 0x20 && first < 0x7F) {
    return {CharClass::kAscii, static_cast<char>(first)};
  }
  const bool symbol =
      property.category == UTF8PROC_CATEGORY_SO || property.category == UTF8PROC_CATEGORY_SK;
  return {symbol && code_point != 0xFFFD ? CharClass::kSymbol : CharClass::kOther};
}

bool is_word_char(std::uint32_t code_point) {
  const utf8proc_category_t category = utf8proc_category(static_cast<utf8proc_int32_t>(code_point));
  return (category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_MC) ||
         category == UTF8PROC_CATEGORY_ND;
}

std::string casefold(std::string_view text) {
  if (ascii_bytes(text) == text.size()) return to_lower(text);
  return normalized_text(text, UTF8PROC_CASEFOLD);
}

std::string to_ascii(std::string_view text) {
  std::string ascii = normalized_text(text, UTF8PROC_STRIPMARK);
  std::erase_if(ascii, [](char c) { return static_cast<unsigned char>(c) >= 0x80; });
  return ascii;
}

}  // namespace slack
