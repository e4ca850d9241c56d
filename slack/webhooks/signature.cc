#include "slack/webhooks/signature.h"

#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <sodium.h>

#include <array>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"

namespace slack::webhooks {
namespace {

constexpr std::string_view kSecretPrefix = "whsec_";
// The specification's range.
constexpr std::size_t kSecretBytesMin = 24;
constexpr std::size_t kSecretBytesMax = 64;
constexpr std::size_t kMacBytes = 32;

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
  return crdt::Result<std::string>(boost::system::in_place_value, bytes.data(),
                                   bytes.data() + size);
}

std::string signature_header(const std::vector<std::string>& secrets, std::string_view id,
                             std::int64_t unix_seconds, std::string_view body) {
  std::string content(id);
  content.append(".").append(std::to_string(unix_seconds)).append(".").append(body);
  std::string header;
  for (const std::string& secret : secrets) {
    std::array<unsigned char, kMacBytes> mac{};
    CHECK(HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()),
               crdt::unsigned_data(content), content.size(), mac.data(), nullptr) != nullptr);
    std::array<char, 2 * kMacBytes> text{};
    sodium_bin2base64(text.data(), text.size(), mac.data(), mac.size(),
                      sodium_base64_VARIANT_ORIGINAL);
    header.append(header.empty() ? "v1," : " v1,").append(text.data());
  }
  return header;
}

}  // namespace slack::webhooks
