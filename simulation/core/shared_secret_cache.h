// Caches X25519 results. Both ends of a simulated link are in one process, so the second end can
// reuse the secret that the first computed.
//
// The .cc file overrides libsodium's crypto_scalarmult() and crypto_scalarmult_base(). Both return
// libsodium's results. A key that was altered in transit misses the cache.
//
// Not thread-safe.
#pragma once

#include <cstddef>

namespace simulation {

// Limits secrets and keys separately. A full cache is cleared. Each handshake that is in progress
// or was aborted holds three secrets, and a run has a few hundred.
inline constexpr std::size_t kCachedSecretsMax = 4'096;

// Call this before each run, so that its speed does not depend on earlier runs.
void clear_shared_secret_cache();

}  // namespace simulation
