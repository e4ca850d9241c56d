#include "node/core/admin_token.h"

#include <sodium.h>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"
#include "gossip/crypto/noise_keys.h"
#include "slack/base/text/ascii.h"

namespace node {
namespace {

constexpr std::string_view kScheme = "bearer ";
constexpr std::size_t kSecretBytes = 32;

}  // namespace

std::string draw_token(crdt::Rng& rng, std::string_view name) {
  std::array<std::uint8_t, kSecretBytes> secret{};
  rng.fill(secret);
  return std::string(name) + "." + crdt::to_hex(gossip::view_of(secret));
}

std::string draw_routing_key(crdt::Rng& rng) {
  return draw_token(rng, "").substr(1, kRoutingKeyChars);
}

bool is_routing_key(std::string_view token) {
  return token.size() == kRoutingKeyChars && !token.contains('.');
}

TokenHash hash_token(std::string_view token) {
  TokenHash hash{};
  CHECK(crypto_generichash(hash.data(), hash.size(), crdt::unsigned_data(token), token.size(),
                           nullptr, 0) == 0);
  return hash;
}

std::string_view bearer_token(std::string_view authorization) {
  if (authorization.size() <= kScheme.size()) return {};
  for (std::size_t i = 0; i < kScheme.size(); ++i) {
    if (slack::to_lower(authorization[i]) != kScheme[i]) return {};
  }
  return authorization.substr(kScheme.size());
}

const AdminToken* find_token(std::string_view authorization,
                             const std::vector<AdminToken>& tokens) {
  const std::string_view token_text = bearer_token(authorization);
  if (token_text.empty()) return nullptr;
  const TokenHash shown = hash_token(token_text);
  const AdminToken* found = nullptr;
  for (const AdminToken& token : tokens) {
    if (gossip::equal_in_constant_time(shown, token.hash)) found = &token;
  }
  return found;
}

}  // namespace node
