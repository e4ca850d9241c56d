// Returns a hash of a document's version vector, which identifies its state. Peers compare these
// hashes, and a board's record stores the hash of the state that it shows.
#pragma once

#include <cstdint>

#include "crdt/document/version_vector.h"

namespace crdt {

[[nodiscard]] std::uint64_t version_hash(const VersionVector& version);

}  // namespace crdt
