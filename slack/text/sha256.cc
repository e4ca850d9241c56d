#include "slack/text/sha256.h"

#include <openssl/sha.h>

#include "crdt/base/bytes.h"

namespace slack {

std::string sha256_hex(std::string_view bytes) {
  std::string hash(SHA256_DIGEST_LENGTH, '\0');
  SHA256(crdt::unsigned_data(bytes), bytes.size(), reinterpret_cast<unsigned char*>(hash.data()));
  return crdt::to_hex(hash);
}

}  // namespace slack
