#include "node/os/entropy.h"

#include <sys/random.h>

#include <cerrno>

#include "crdt/base/check.h"

namespace node {

crdt::Rng::Seed seed_from_system() {
  crdt::Rng::Seed seed{};
  ssize_t drawn = -1;
  do {
    drawn = getrandom(seed.data(), seed.size(), 0);
  } while (drawn < 0 && errno == EINTR);
  // getrandom() never returns a partial result up to 256 bytes. Muster requires a kernel that has
  // it.
  CHECK(drawn == static_cast<ssize_t>(seed.size()));
  return seed;
}

}  // namespace node
