#include "slack/base/text/sha256.h"

#include <openssl/hmac.h>
#include <openssl/sha.h>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"

namespace slack {

std::string sha256_hex(std::string_view bytes) {
  std::string hash(SHA256_DIGEST_LENGTH, '\0');
  SHA256(crdt::unsigned_data(bytes), bytes.size(), reinterpret_cast<unsigned char*>(hash.data()));
  return crdt::to_hex(hash);
}

std::string hmac_sha256(std::string_view key, std::string_view bytes) {
  std::string mac(SHA256_DIGEST_LENGTH, '\0');
  CHECK(HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), crdt::unsigned_data(bytes),
             bytes.size(), reinterpret_cast<unsigned char*>(mac.data()), nullptr) != nullptr);
  return mac;
}

}  // namespace slack
