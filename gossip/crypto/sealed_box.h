// libsodium's sealed boxes, which encrypt data to a node's public key.
#pragma once

#include <optional>

#include "gossip/crypto/noise_keys.h"

namespace gossip {

// Like crypto_box_seal(), but deterministic: the ephemeral key is a hash of both arguments. Returns
// nothing for a key of low order. REQUIRES that `plain` cannot be guessed.
[[nodiscard]] std::optional<crdt::Bytes> seal_box(const PublicKey& recipient,
                                                  crdt::BytesView plain);

[[nodiscard]] std::optional<crdt::Bytes> open_box(const PrivateKey& recipient, crdt::BytesView box);

}  // namespace gossip
