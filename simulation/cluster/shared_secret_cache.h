// SharedSecretCache: the program's own X25519, which works a secret out for one end of a link and
// remembers it for the other: here both live in one process.
//
// Shape    simulation/cluster/shared_secret_cache.cc defines libsodium's crypto_scalarmult() and
//          crypto_scalarmult_base(), whose bytes these return; who calls them does not know. A key
//          that was altered on its way is another key, and is worked out anew.
// Size     kCachedSecretsMax secrets and as many keys; then all are forgotten, and worked out
//          again.
// Thread   one.
#pragma once

#include <cstddef>

namespace simulation {

// Handshakes that are under way, three secrets each, and those that broke off. A run has a few
// hundred.
inline constexpr std::size_t kCachedSecretsMax = 4'096;

// So that a run takes the same time whatever ran before it.
void clear_shared_secret_cache();

}  // namespace simulation
