#include "slack/base/text/charset.h"

#include <iconv.h>
#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <memory>
#include <optional>

#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"

namespace slack {
namespace {

// A character set fits with one invalid byte among this many that are not ASCII.
constexpr std::size_t kBytesPerMisfit = 10;

void append_windows_1252(std::string& text, char c) {
  // From 0x80 on. The other bytes, and the five that are unassigned, are their own code points.
  constexpr std::u32string_view kOwnPart = U"€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8DŽ\x8F\x90‘’“”•–—˜™š›œ\x9DžŸ";
  static_assert(kOwnPart.size() == 32);
  const char32_t byte = static_cast<unsigned char>(c);
  append_code_point(text, byte >= 0x80 && byte < 0xA0 ? kOwnPart[byte - 0x80] : byte);
}

// Whether the UTF-8 character at `at` can be a word's last letter and its punctuation in
// Windows-1252. For example, "ß" before a closing quote would be a letter of N'Ko.
bool may_end_western_word(std::string_view bytes, std::size_t at, std::size_t size) {
  constexpr std::string_view kPunctuation = "\x85\x92\x93\x94\x99\xA0\xAB\xAE\xBB";
  const auto lead = static_cast<unsigned char>(bytes[at]);
  if (lead == 0xDF) return true;
  const bool is_capital = lead < 0xE0;
  return lead > 0xC5 && at > 0 && is_letter(bytes[at - 1]) &&
         (!is_capital || bytes[at - 1] <= 'Z') &&
         bytes.substr(at + 1, size - 1).find_first_not_of(kPunctuation) == bytes.npos;
}

void append_mixed_text(std::string& text, std::string_view bytes) {
  for (std::size_t at = 0; at < bytes.size();) {
    const CodePoint point = first_code_point(bytes.substr(at));
    if (point.valid && !may_end_western_word(bytes, at, point.bytes)) {
      text += bytes.substr(at, point.bytes);
      at += point.bytes;
    } else {
      append_windows_1252(text, bytes[at++]);
    }
  }
}

// A value in JSON or in a form is read the same whatever the other values are.
std::string from_utf8_or_windows_1252(std::string_view bytes) {
  std::string text;
  while (!bytes.empty()) {
    const std::string_view value = bytes.substr(0, bytes.find_first_of("\"&", 1));
    bytes.remove_prefix(value.size());
    if (is_utf8(value)) {
      text += value;
    } else {
      append_mixed_text(text, value);
    }
  }
  return text;
}

// Whether this is UTF-8 in which a sender has cut values within a character, at either end.
bool is_cut_utf8(std::string_view bytes) {
  const auto continues = [](unsigned char byte) { return (byte & 0xC0) == 0x80; };
  std::size_t characters = 0;
  std::size_t cuts = 0;
  for (bool may_begin_value = true; !bytes.empty();) {
    const CodePoint point = first_code_point(bytes);
    std::size_t size = point.bytes;
    if (point.valid) {
      characters += size > 1 ? 1 : 0;
    } else {
      while (size < 3 && size < bytes.size() && continues(bytes[size])) ++size;
      const std::string_view rest = bytes.substr(size);
      const bool may_end_value = is_utf8(rest.substr(0, 1)) || rest.starts_with("…");
      if (!(continues(bytes.front()) ? may_begin_value : may_end_value)) return false;
      ++cuts;
    }
    may_begin_value = point.value < 0x80 || point.value == U'…';
    bytes.remove_prefix(size);
  }
  return cuts <= characters;
}

// Windows writes its own supersets under these names.
std::string iconv_name_of(std::string_view charset) {
  std::string name = to_lower(trim(charset));
  if (name == "iso-8859-1" || name == "latin1" || name == "windows-1252") return "cp1252";
  if (name == "gb2312") return "gbk";
  if (name == "ks_c_5601-1987") return "cp949";
  return name;
}

// Text in these character sets can be valid UTF-8 too.
bool only_resembles_utf8(std::string_view bytes, std::string_view name) {
  if (name.starts_with("utf-16") || name.starts_with("utf-32") || name.starts_with("ucs-"))
    return std::ranges::any_of(bytes, [](unsigned char byte) { return byte < '\t'; });
  return (name.find("2022") != name.npos || name == "utf-7") && ascii_bytes(bytes) == bytes.size();
}

// Returns nothing if the character set is unknown or does not fit.
std::optional<std::string> from_charset(std::string bytes, const std::string& name) {
  // iconv reads options after a slash, and takes the locale's character set for "".
  if (!is_name(name)) return std::nullopt;
  const iconv_t opened = iconv_open("UTF-8", name.c_str());
  if (reinterpret_cast<std::intptr_t>(opened) == -1) return std::nullopt;
  const std::unique_ptr<void, int (*)(iconv_t)> converter(opened, iconv_close);
  std::size_t misfits_left =
      std::ranges::count_if(bytes, [](unsigned char byte) { return byte >= 0x80; }) /
      kBytesPerMisfit;
  std::string text;
  std::array<char, 1024> block{};
  char* in = bytes.data();
  std::size_t left = bytes.size();
  for (bool is_last = false; !is_last;) {
    is_last = left == 0;  // The converter may hold a letter back for an accent.
    char* out = block.data();
    std::size_t room = block.size();
    const int error =
        iconv(opened, is_last ? nullptr : &in, &left, &out, &room) == SIZE_MAX ? errno : 0;
    text.append(block.data(), out);
    if (error == EILSEQ && misfits_left-- == 0) return std::nullopt;
    if (error == 0 || error == E2BIG || left == 0) continue;
    append_windows_1252(text, *in++);
    --left;
  }
  return to_valid_utf8(text);
}

}  // namespace

bool is_utf8(std::string_view bytes) {
  while (true) {
    bytes.remove_prefix(ascii_bytes(bytes));
    if (bytes.empty()) return true;
    const CodePoint point = first_code_point(bytes);
    if (!point.valid) return false;
    bytes.remove_prefix(point.bytes);
  }
}

std::string decode_text(std::string_view bytes, std::string_view charset) {
  const std::string name = iconv_name_of(charset);
  if (!only_resembles_utf8(bytes, name)) {
    if (is_utf8(bytes)) return std::string(bytes);
    // Many HTTP clients state ISO-8859-1 whatever they send.
    if (name == "cp1252" || is_cut_utf8(bytes)) return from_utf8_or_windows_1252(bytes);
  }
  auto stated = from_charset(std::string(bytes), name);
  return stated ? *std::move(stated) : from_utf8_or_windows_1252(bytes);
}

}  // namespace slack
