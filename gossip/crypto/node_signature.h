// Node signatures: what a node says, signed with the very key that proves it in links, so that
// everybody can hold a signature against the key, and no member can speak for another.
//
// Shape    XEdDSA. Each X25519 key pair is an Ed25519 one in other coordinates: a node's VerifyKey
//          is its PublicKey as a point of the Edwards curve; of the two there are, that of sign 0.
//          Signatures are plain Ed25519's, and verifies() of gossip/crypto/signing_keys.h judges
//          them.
// Laws     signing is deterministic, as Ed25519's is: the random bytes that XEdDSA allows for are
//          zeros. tests/gossip/crypto/node_signature_test.cc.
// Source   Perrin, "The XEdDSA and VXEdDSA Signature Schemes", revision 1, sections 2.3 and 3.1.
#pragma once

#include <string_view>

#include "crdt/base/bytes.h"
#include "gossip/crypto/noise_keys.h"
#include "gossip/crypto/signing_keys.h"

namespace gossip {

[[nodiscard]] VerifyKey verify_key_of(const PrivateKey& identity);
[[nodiscard]] Signature sign(const PrivateKey& identity, std::string_view purpose,
                             crdt::BytesView bytes);

// Whether both are of one PrivateKey.
[[nodiscard]] bool keys_match(const VerifyKey& signing_key, const PublicKey& node_key);

}  // namespace gossip
