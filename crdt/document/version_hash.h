// Equal for equal states of a document: what its context comes to in eight bytes. Peers say it to
// each other, and a board's record says it of what the board shows.
#pragma once

#include <cstdint>

#include "crdt/document/version_vector.h"

namespace crdt {

[[nodiscard]] std::uint64_t version_hash(const VersionVector& version);

}  // namespace crdt
