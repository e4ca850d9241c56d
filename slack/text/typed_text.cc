#include "slack/text/typed_text.h"

#include <algorithm>

#include "slack/text/utf8.h"

namespace slack {

bool is_unicode_space(char32_t point) {
  constexpr std::u32string_view kSpaces = U" \t\n\v\f\r\u00A0\u1680\u202F\u205F\u3000\uFEFF";
  return kSpaces.find(point) != std::u32string_view::npos || (point >= 0x2000 && point <= 0x200B);
}

bool is_unicode_control(char32_t point) {
  return point < 0x20 || (point >= 0x7F && point <= 0x9F) || (point >= 0x2028 && point <= 0x202E) ||
         (point >= 0x2066 && point <= 0x2069);
}

std::string_view trim_typed(std::string_view text) {
  std::size_t begin = text.size();
  std::size_t end = text.size();
  for (std::size_t at = 0; at < text.size();) {
    const CodePoint point = first_code_point(text.substr(at));
    if (!is_unicode_space(point.value)) {
      begin = std::min(begin, at);
      end = at + point.bytes;
    }
    at += point.bytes;
  }
  return text.substr(begin, end - begin);
}

std::u32string to_code_points(std::string_view text) {
  std::u32string points;
  while (!text.empty()) {
    const CodePoint point = first_code_point(text);
    points += static_cast<char32_t>(point.value);
    text.remove_prefix(point.bytes);
  }
  return points;
}

std::string code_point_digits(char32_t point) {
  std::string digits;
  for (; point != 0 || digits.size() < 4; point >>= 4) digits += "0123456789ABCDEF"[point & 15];
  return {digits.rbegin(), digits.rend()};
}

std::string quote_typed(std::string_view text) {
  constexpr std::size_t kQuotedBytesMax = 100;
  std::string out = "\"";
  while (!text.empty() && out.size() < kQuotedBytesMax) {
    const CodePoint point = first_code_point(text);
    if (is_unicode_control(point.value)) {
      out.append("\\u").append(code_point_digits(point.value));
    } else {
      append_code_point(out, point.value);
    }
    text.remove_prefix(point.bytes);
  }
  return out + (text.empty() ? "\"" : "...\"");
}

}  // namespace slack
