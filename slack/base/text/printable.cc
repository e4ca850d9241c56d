#include "slack/base/text/printable.h"

#include <re2/re2.h>
#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"

namespace slack {
namespace {

bool is_printable_point(char32_t point) {
  if (point < ' ') return point == '\t' || point == '\n' || point == '\r';
  const bool is_noncharacter = (point & 0xFFFE) == 0xFFFE || (point >= 0xFDD0 && point <= 0xFDEF);
  return (point < 0x7F || point > 0x9F) && !is_noncharacter;
}

}  // namespace

std::string without_terminal_codes(std::string text) {
  // ECMA-48's control sequences and operating system commands, and the choice of a character set.
  // A U+009B without a parameter is more likely a stray one, and the next letter is text.
  static const re2::RE2 kCodes(R"((?:\x1b\[|\x9b[0-?])[0-?]*[@-~]|)"
                               R"(\x1b\][^\x07\x1b\n]*(?:\x07|\x1b\\)|\x1b[()][0-B])");
  re2::RE2::GlobalReplace(&text, kCodes, "");
  return text;
}

std::string printable_text(std::string text) {
  if (std::ranges::all_of(text, [](char c) { return (c >= ' ' && c <= '~') || c == '\n'; }))
    return text;
  const std::string plain = without_terminal_codes(to_valid_utf8(text));
  std::string kept;
  for (std::string_view rest = plain; !rest.empty();) {
    const CodePoint point = first_code_point(rest);
    if (is_printable_point(point.value)) kept += rest.substr(0, point.bytes);
    if (point.value == '\v' || point.value == '\f' || point.value == 0x85) kept += '\n';
    rest.remove_prefix(point.bytes);
  }
  return kept == text ? text : std::string(trim(kept));
}

}  // namespace slack
