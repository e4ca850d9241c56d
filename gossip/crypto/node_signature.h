// Signs with a node's X25519 link key, using XEdDSA. Any peer can check such a signature against
// the node's identity, so no member can sign for another.
//
// An X25519 key pair is an Ed25519 key pair in other coordinates. A node's VerifyKey is its
// PublicKey converted to the Edwards point with sign bit 0. The signatures are ordinary Ed25519
// signatures, which verifies() in gossip/crypto/signing_keys.h checks. Signing is deterministic,
// because zeros replace XEdDSA's random bytes.
//
// See Perrin, "The XEdDSA and VXEdDSA Signature Schemes", revision 1, sections 2.3 and 3.1.
#pragma once

#include <string_view>

#include "crdt/base/bytes.h"
#include "gossip/crypto/noise_keys.h"
#include "gossip/crypto/signing_keys.h"

namespace gossip {

[[nodiscard]] VerifyKey verify_key_of(const PrivateKey& identity);
[[nodiscard]] Signature sign(const PrivateKey& identity, std::string_view purpose,
                             crdt::BytesView bytes);

// Returns whether both keys derive from the same PrivateKey.
[[nodiscard]] bool keys_match(const VerifyKey& signing_key, const PublicKey& node_key);

}  // namespace gossip
