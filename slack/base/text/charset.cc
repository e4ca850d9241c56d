#include "slack/base/text/charset.h"

#include <iconv.h>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"

namespace slack {
namespace {

constexpr std::string_view kUtf8Mark = "\xEF\xBB\xBF";
constexpr std::string_view kByteDigits = "0123456789ABCDEF";
constexpr std::size_t kUtf8BytesPerByteMax = 3;  // As for the euro sign.

// How many bytes at the front are UTF-8.
std::size_t utf8_bytes(std::string_view bytes) {
  std::size_t at = 0;
  while ((at += ascii_bytes(bytes.substr(at))) < bytes.size()) {
    const CodePoint point = first_code_point(bytes.substr(at));
    if (!point.valid) break;
    at += point.bytes;
  }
  return at;
}

// Windows writes its own supersets under these names, and browsers read them so too.
std::string iconv_name_of(std::string_view charset) {
  std::string name = to_lower(trim(charset));
  if (name == "iso-8859-1" || name == "latin1") return "cp1252";
  if (name == "gb2312") return "gbk";
  if (name == "ks_c_5601-1987") return "cp949";
  return name;
}

enum class OtherBytes { kStop, kKeep };

// Returns nothing if there is nothing to convert, or if the character set is unknown.
std::optional<ConvertedText> convert_with_iconv(std::string_view bytes, const std::string& name,
                                                OtherBytes other) {
  // iconv reads options after a slash, and takes the locale's character set for "".
  if (bytes.empty() || name == "utf-8" || !is_name(name)) return std::nullopt;
  const iconv_t opened = iconv_open("UTF-8", name.c_str());
  if (reinterpret_cast<std::intptr_t>(opened) == -1) return std::nullopt;
  const std::unique_ptr<void, int (*)(iconv_t)> converter(opened, iconv_close);
  std::string input(bytes);
  std::string text(bytes.size() * kUtf8BytesPerByteMax, '\0');
  char* in = input.data();
  char* out = text.data();
  std::size_t left = input.size();
  std::size_t room = text.size();
  iconv(opened, &in, &left, &out, &room);
  while (other == OtherBytes::kKeep && left > 0 && room > 0) {
    *out++ = *in++;
    iconv(opened, &in, &--left, &out, &--room);
  }
  iconv(opened, nullptr, nullptr, &out, &room);  // It may hold a letter back for an accent.
  text.resize(text.size() - room);
  return ConvertedText{std::move(text), bytes.substr(bytes.size() - left)};
}

ConvertedText convert(std::string_view bytes, std::string_view charset, OtherBytes other) {
  if (bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF")) charset = "utf-16";
  // A program that adds a mark may not look for one.
  for (; bytes.starts_with(kUtf8Mark); charset = {}) bytes.remove_prefix(kUtf8Mark.size());
  if (auto stated = convert_with_iconv(bytes, iconv_name_of(charset), other))
    return *std::move(stated);
  const std::size_t valid = utf8_bytes(bytes);
  return {std::string(bytes.substr(0, valid)), bytes.substr(valid)};
}

}  // namespace

bool is_utf8(std::string_view bytes) { return utf8_bytes(bytes) == bytes.size(); }

ConvertedText convert_text(std::string_view bytes) { return convert(bytes, {}, OtherBytes::kStop); }

std::string recode_text(std::string_view bytes, std::string_view charset) {
  ConvertedText converted = convert(bytes, charset, OtherBytes::kKeep);
  return std::move(converted.text.append(converted.rest));
}

bool may_be_misread(std::string_view bytes, std::string_view text) {
  return !is_utf8(text) ||
         (!bytes.ends_with(text) && ascii_bytes(bytes) < bytes.size() && is_utf8(bytes));
}

std::string escape_other_bytes(std::string_view bytes, std::string_view prefix) {
  std::string text;
  while (true) {
    const std::size_t valid = utf8_bytes(bytes);
    text += bytes.substr(0, valid);
    if (valid == bytes.size()) return text;
    const auto byte = static_cast<unsigned char>(bytes[valid]);
    text.append(prefix).append({kByteDigits[byte >> 4], kByteDigits[byte & 15]});
    bytes.remove_prefix(valid + 1);
  }
}

bool shows_other_bytes(std::string_view text) {
  for (std::size_t at = 0; (at = text.find("\\x", at)) != text.npos && at + 4 <= text.size();
       ++at) {
    if (kByteDigits.substr(8).contains(text[at + 2]) && kByteDigits.contains(text[at + 3]))
      return true;
  }
  return false;
}

std::string decode_text(std::string_view bytes, std::string_view charset) {
  return escape_other_bytes(recode_text(bytes, charset));
}

}  // namespace slack
