// Merges two copies of a document that have equal version vectors but different leaves.
//
// That happens only if dots were reused after an undetected VM snapshot rollback. Neither copy is
// known to be right, so the leaves of both are kept.
#pragma once

#include <optional>

#include "crdt/document/delta.h"
#include "crdt/document/document.h"

namespace crdt {

// Returns a delta of `self` that turns either copy into their union. It kills the leaves that
// differ and writes them again with new dots, and any copy with the same vector can apply it.
// Returns nullopt if the copies are equal. REQUIRES equal version vectors.
[[nodiscard]] std::optional<Delta> merge_diverged(const Document& a, const Document& b,
                                                  ReplicaId self);

}  // namespace crdt
