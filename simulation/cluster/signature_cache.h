// SignatureCache: the program's own Ed25519, which remembers what it found of a signature: here
// every node checks the same ones, and each of them anew with every start.
//
// Shape    simulation/cluster/signature_cache.cc defines libsodium's
//          crypto_sign_verify_detached(), whose answer it returns; who calls it does not know. A
//          byte that differs anywhere, in the signature, the text or the key, is another
//          signature, and is checked. So is it with crypto_sign_ed25519_pk_to_curve25519(), which
//          takes as long as checking one.
// Size     kCachedSignaturesMax signatures with their texts, half a kilobyte each; then all are
//          forgotten.
// Thread   one.
#pragma once

#include <cstddef>

namespace simulation {

// A run with operators has a few hundred.
inline constexpr std::size_t kCachedSignaturesMax = 4'096;

// So that a run takes the same time whatever ran before it.
void clear_signature_cache();

}  // namespace simulation
