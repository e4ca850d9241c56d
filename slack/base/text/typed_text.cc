#include "slack/base/text/typed_text.h"

#include <algorithm>
#include <array>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"

namespace slack {
namespace {

// ASCII white space, a byte order mark, and the spaces that text copied from a web page can carry.
constexpr std::array<std::string_view, 16> kPaddings{
    " ",      "\t",     "\r",     "\n",     "\uFEFF", "\u00A0", "\u2002", "\u2003",
    "\u2007", "\u2009", "\u200B", "\u200E", "\u2028", "\u202F", "\u2060", "\u3000"};

std::size_t edits_between(std::string_view a, std::string_view b) {
  std::vector<std::size_t> row(b.size() + 1);
  for (std::size_t j = 0; j <= b.size(); ++j) row[j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    std::size_t diagonal = std::exchange(row[0], i);
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const std::size_t replaced = diagonal + (a[i - 1] == b[j - 1] ? 0 : 1);
      diagonal = row[j];
      row[j] = std::min({row[j] + 1, row[j - 1] + 1, replaced});
    }
  }
  return row.back();
}

}  // namespace

bool is_unicode_space(char32_t point) {
  constexpr std::u32string_view kSpaces = U" \t\n\v\f\r\u00A0\u1680\u202F\u205F\u3000\uFEFF";
  return kSpaces.find(point) != std::u32string_view::npos || (point >= 0x2000 && point <= 0x200B);
}

bool is_unicode_control(char32_t point) {
  return point < 0x20 || (point >= 0x7F && point <= 0x9F) || (point >= 0x2028 && point <= 0x202E) ||
         (point >= 0x2066 && point <= 0x2069);
}

std::string with_plain_punctuation(std::string_view text) {
  std::string plain;
  while (!text.empty()) {
    const CodePoint point = first_code_point(text);
    if ((point.value >= 0x2010 && point.value <= 0x2015) || point.value == 0x2212) {
      plain += '-';
    } else if (is_unicode_space(point.value)) {
      plain += ' ';
    } else if (point.value < 0x200E || (point.value > 0x200F && !is_unicode_control(point.value))) {
      plain += text.substr(0, point.bytes);
    }
    text.remove_prefix(point.bytes);
  }
  return plain;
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

std::string_view without_padding(std::string_view text) {
  for (std::size_t before = 0; std::exchange(before, text.size()) != text.size();) {
    for (const std::string_view padding : kPaddings) {
      if (text.starts_with(padding)) text.remove_prefix(padding.size());
      if (text.ends_with(padding)) text.remove_suffix(padding.size());
    }
  }
  return text;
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

std::string escape_control(std::string_view text) {
  static constexpr std::string_view kDigits = "0123456789abcdef";
  std::string out;
  for (const char c : text) {
    if (!is_control(c)) {
      out += c;
    } else if (c == '\n') {
      out += "\\n";
    } else {
      out += "\\x";
      out += kDigits[static_cast<unsigned char>(c) >> 4];
      out += kDigits[static_cast<unsigned char>(c) & 15];
    }
  }
  return out;
}

std::string escape_xml(std::string_view text) {
  std::string out;
  for (const char32_t point : to_code_points(text)) {
    if (std::u32string_view(U"&<>\"'").find(point) != std::u32string_view::npos) {
      out.append("&#").append(std::to_string(point)).append(";");
    } else if (point != 0xFFFE && point != 0xFFFF) {  // XML forbids these two.
      append_code_point(out, (point < ' ' && point != '\n') || point == 0x7F ? U' ' : point);
    }
  }
  return out;
}

bool is_name(std::string_view text) {
  constexpr std::size_t kNameBytesMax = 64;  // Fits a table's column.
  return !text.empty() && text.size() <= kNameBytesMax && std::ranges::all_of(text, [](char c) {
    return is_letter(c) || is_digit(c) || c == '.' || c == '-' || c == '_';
  });
}

bool is_web_address(std::string_view text) {
  const std::size_t host = text.starts_with("https://") ? 8 : text.starts_with("http://") ? 7 : 0;
  const auto is_plain = [](char c) { return c > ' ' && c < '\x7f'; };
  return host > 0 && text.size() > host && text.find_first_of("/?#", host) != host &&
         std::ranges::all_of(text, is_plain) && text.find_first_of("<>|\"`\\") == text.npos;
}

std::string nearest_of(std::string_view typed, const std::vector<std::string>& known) {
  // A word that needs edits to more than half of its letters is another word.
  std::size_t least = std::max<std::size_t>(typed.size() / 2, 1) + 1;
  std::string nearest;
  for (const std::string& name : known) {
    if (typed.size() >= name.size() + least) continue;  // Also bounds the work for a long text.
    const std::size_t edits = edits_between(typed, name);
    if (edits >= least) continue;
    least = edits;
    nearest = name;
  }
  return nearest;
}

}  // namespace slack
