// Caches Ed25519 verification, because all simulated nodes verify the same signatures at every
// start.
//
// The .cc file overrides libsodium's crypto_sign_verify_detached() and the equally slow
// crypto_sign_ed25519_pk_to_curve25519(). Both return libsodium's results. The cache key is the
// entire input, so any altered signature, text or key is verified again.
//
// Not thread-safe.
#pragma once

#include <cstddef>

namespace simulation {

// An entry takes about 500 bytes, and a run with operators has a few hundred. A full cache is
// cleared.
inline constexpr std::size_t kCachedSignaturesMax = 4'096;

// Call this before each run, so that its speed does not depend on earlier runs.
void clear_signature_cache();

}  // namespace simulation
