#include "slack/runtime/work/webhook_signature.h"

#include <sodium.h>

#include <array>

#include "slack/base/text/base64.h"
#include "slack/base/text/sha256.h"

namespace slack::work {
namespace {

constexpr std::string_view kSecretPrefix = "whsec_";
// The specification's range.
constexpr std::size_t kSecretBytesMin = 24;
constexpr std::size_t kSecretBytesMax = 64;

}  // namespace

crdt::Result<std::string> decode_secret(std::string_view text) {
  if (text.starts_with(kSecretPrefix)) text.remove_prefix(kSecretPrefix.size());
  while (text.ends_with('=')) text.remove_suffix(1);
  std::array<unsigned char, kSecretBytesMax> bytes{};
  std::size_t size = 0;
  // `openssl rand -base64 64` breaks its line.
  const bool valid =
      !text.empty() &&
      sodium_base642bin(bytes.data(), bytes.size(), text.data(), text.size(), "\r\n", &size,
                        nullptr, sodium_base64_VARIANT_ORIGINAL_NO_PADDING) == 0;
  if (!valid || size < kSecretBytesMin) {
    return crdt::Error("expected whsec_ and the base64 of 24 to 64 random bytes");
  }
  return std::string(bytes.data(), bytes.data() + size);
}

std::string signature_header(const std::vector<std::string>& secrets, std::string_view id,
                             std::int64_t unix_seconds, std::string_view body) {
  std::string content(id);
  content.append(".").append(std::to_string(unix_seconds)).append(".").append(body);
  std::string header;
  for (const std::string& secret : secrets) {
    header.append(header.empty() ? "v1," : " v1,").append(to_base64(hmac_sha256(secret, content)));
  }
  return header;
}

}  // namespace slack::work
