// Detects and repairs a *fork*: two histories under one replica id, after a VM snapshot rollback.
//
// The histories agree up to some counter, called `after` below. Above it, the same dots name
// different writes. No merge can distinguish them, so one history must move to another replica id.
#pragma once

#include <cstddef>
#include <cstdint>

#include "crdt/document/delta.h"
#include "crdt/document/document.h"
#include "crdt/document/dot.h"
#include "crdt/document/version_vector.h"

namespace crdt {

// A busy document evicts its oldest idempotency markers, and keeps at least this many newer ones.
inline constexpr std::size_t kMarkersAfterEvictedMin = 192;

// Returns `version` without the dots of `epoch` above `after`.
[[nodiscard]] VersionVector truncate_version(const VersionVector& version, ReplicaId epoch,
                                             std::uint64_t after);

// Returns true if a peer's fragment `theirs` has another history of `epoch` than `ours`, the
// document of the peer that runs `epoch`. That is so if, above `after`:
// - one dot has different leaves on the two sides,
// - only one side has an idempotency marker, too new to be evicted, under a dot that both cover, or
// - `theirs` covers a dot of `epoch` that `ours` does not.
// REQUIRES that theirs.requester covers no dot of `epoch` above `after`.
[[nodiscard]] bool forked(const Document& ours, const Fragment& theirs, ReplicaId epoch,
                          std::uint64_t after);

// Returns `document` with the dots of `epoch` above `after`, live or removed, reassigned to
// `new_id`. REQUIRES that the document has no dots of `new_id`.
[[nodiscard]] Document reassign_dots(const Document& document, ReplicaId epoch, std::uint64_t after,
                                     ReplicaId new_id);

}  // namespace crdt
