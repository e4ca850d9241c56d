#include "node/os/secret_text.h"

#include <algorithm>
#include <array>
#include <utility>

#include "node/os/text_file.h"
#include "slack/base/text/ascii.h"

namespace node {
namespace {

// The straight quotes, and the curly ones that word processors substitute.
constexpr std::array<std::string_view, 8> kSecretQuotes{"\"", "'", "`", "“", "”", "„", "‘", "’"};

// Windows PowerShell redirects output as UTF-16 with a byte order mark. Secrets are ASCII, so other
// characters only need to be recognizable as padding or quotes: surrogates are not combined.
std::string from_utf16_if_marked(std::string_view text) {
  const bool little_endian = text.starts_with("\xFF\xFE");
  if (!little_endian && !text.starts_with("\xFE\xFF")) return std::string(text);
  std::string utf8;
  const auto put = [&utf8](unsigned byte) { utf8 += static_cast<char>(byte); };
  for (std::size_t i = 2; i + 1 < text.size(); i += 2) {
    const unsigned first = static_cast<unsigned char>(text[i]);
    const unsigned second = static_cast<unsigned char>(text[i + 1]);
    const unsigned unit = little_endian ? second << 8 | first : first << 8 | second;
    if (unit >= 0x800) {
      put(0xE0 | unit >> 12);
      put(0x80 | (unit >> 6 & 0x3F));
    } else if (unit >= 0x80) {
      put(0xC0 | unit >> 6);
    }
    put(unit < 0x80 ? unit : 0x80 | (unit & 0x3F));
  }
  return utf8;
}

bool is_quoted_secret(std::string_view secret) {
  return std::ranges::any_of(kSecretQuotes, [secret](std::string_view quote) {
    return secret.starts_with(quote) || secret.ends_with(quote);
  });
}

// Secrets can contain '=' too, as padding or in a password, so the part before it must look
// like the name of a variable.
bool is_assignment(std::string_view secret) {
  const std::size_t equals = secret.find('=');
  if (equals == std::string_view::npos) return false;
  std::string_view name = slack::trim(secret.substr(0, equals));
  if (name.starts_with("export ")) name = slack::trim(name.substr(7));
  const auto in_name = [](char c) { return slack::is_letter(c) || slack::is_digit(c) || c == '_'; };
  if (name.empty() || slack::is_digit(name[0]) || !std::ranges::all_of(name, in_name)) return false;
  const bool capitals = std::ranges::none_of(name, [](char c) { return c >= 'a' && c <= 'z'; });
  const bool has_value = secret.find_first_not_of('=', equals) != std::string_view::npos;
  if (!has_value) return capitals && name.contains('_');
  if (capitals) return true;
  const std::string lower = slack::to_lower(name);
  return std::ranges::any_of(std::array{"secret", "token", "key"},
                             [&](const char* word) { return lower.contains(word); });
}

}  // namespace

crdt::Result<std::string> clean_secret(std::string_view text) {
  std::string secret(without_padding(from_utf16_if_marked(text)));
  if (is_assignment(secret)) {
    return crdt::Error("the secret is written as KEY=value; keep only the value");
  }
  if (is_quoted_secret(secret)) return crdt::Error("the secret is in quotes; remove them");
  return secret;
}

}  // namespace node
