#include "gossip/crypto/secret_fingerprint.h"

#include "gossip/crypto/noise_hash.h"

namespace gossip {

std::uint64_t secret_fingerprint(crdt::BytesView secret) {
  if (secret.empty()) return 0;
  const Hash hash = blake2b({"muster secret mark 1", secret});
  const crdt::BytesView bytes = view_of(hash);
  return crdt::from_big_endian(bytes.substr(0, sizeof(std::uint64_t)));
}

}  // namespace gossip
