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

std::string from_utf8_or_windows_1252(std::string_view bytes) {
  std::string text;
  while (!bytes.empty()) {
    const CodePoint point = first_code_point(bytes);
    // "ß" before a closing quote would be a letter of N'Ko in UTF-8.
    if (point.valid && bytes.front() != '\xDF') {
      text += bytes.substr(0, point.bytes);
      bytes.remove_prefix(point.bytes);
    } else {
      append_windows_1252(text, bytes.front());
      bytes.remove_prefix(1);
    }
  }
  return text;
}

// Windows writes its own supersets under these names.
std::string iconv_name_of(std::string_view charset) {
  std::string name = to_lower(trim(charset));
  if (name == "iso-8859-1" || name == "latin1") return "cp1252";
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
  if (is_utf8(bytes) && !only_resembles_utf8(bytes, name)) return std::string(bytes);
  auto stated = from_charset(std::string(bytes), name);
  return stated ? *std::move(stated) : from_utf8_or_windows_1252(bytes);
}

}  // namespace slack
