#include "slack/base/text/credentials.h"

#include <re2/re2.h>
#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"

namespace slack {
namespace {

constexpr const char* kSecretName =
    R"((?:token|secret|passw|passphrase|\bpass\b|pwd|authoriz|credential|signature|cookie|)"
    R"((?:api|access|private|routing|service|integration|license)[_-]?key)[\w-]*)";
// A server may quote a secret cut, or with its middle masked.
constexpr std::size_t kSecretPartBytes = 12;
constexpr std::size_t kShortSecretBytesMax = 5;  // Such a secret counts only as a whole word.

std::string without_secrets(const std::string& text, const std::vector<std::string>& secrets) {
  const auto has_letter_at = [&](std::size_t at) {
    return at < text.size() && is_letter(text[at]);
  };
  std::vector<bool> is_secret(text.size());
  const std::string lower = to_lower(text);
  for (const std::string& given : secrets) {
    const std::string secret = to_lower(given);
    const std::size_t size = std::min(secret.size(), kSecretPartBytes);
    for (std::size_t at = 0; size > 0 && at + size <= text.size(); ++at) {
      if (size <= kShortSecretBytesMax && (has_letter_at(at - 1) || has_letter_at(at + size)))
        continue;
      if (secret.contains(std::string_view(lower).substr(at, size)))
        std::fill_n(is_secret.begin() + static_cast<std::ptrdiff_t>(at), size, true);
    }
  }
  std::string shown;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!is_secret[at]) shown += text[at];
    if (is_secret[at] && (at == 0 || !is_secret[at - 1])) shown += kHiddenValue;
  }
  return to_valid_utf8(shown);
}

}  // namespace

bool is_credential_field(const std::string& name) {
  static const re2::RE2 kName(std::string("(?i)^auth$|") + kSecretName);
  return re2::RE2::PartialMatch(name, kName);
}

// The text is cut last, so that no part of a secret remains.
std::string without_credentials(std::string_view text, const std::vector<std::string>& secrets,
                                std::size_t bytes_max) {
  static const re2::RE2 kNamed(
      std::string("(?i)(") + kSecretName +
      R"(\\?["']?\s*(?:[:=>]|%3D)\s*)(?:\\?"[^"]*"?|'[^']*'?|[^&,<\n"]*))");
  static const re2::RE2 kInAddress(R"((://)[^/@\s]*@)");
  static const re2::RE2 kBare(R"((?i)\b(?:bearer|basic|geniekey) [\w.+/=-]{16,}|[0-9a-f]{32,})");
  std::string shown = without_secrets(to_valid_utf8(text.substr(0, 2 * bytes_max)), secrets);
  re2::RE2::GlobalReplace(&shown, kInAddress, "\\1");
  re2::RE2::GlobalReplace(&shown, kNamed, std::string("\\1").append(kHiddenValue));
  re2::RE2::GlobalReplace(&shown, kBare, std::string(kHiddenValue));
  return to_valid_utf8(shown.substr(0, bytes_max));
}

}  // namespace slack
