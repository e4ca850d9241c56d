// Fork: what one replica id wrote twice, because its machine's memory was put back while it ran.
//
// Up to some dot both histories are one. Behind it, what was written before and what was written
// since are different things under the same dots: no merge can tell them apart, so one of them has
// to go under another id.
#pragma once

#include <cstdint>

#include "crdt/document/delta.h"
#include "crdt/document/document.h"
#include "crdt/document/dot.h"
#include "crdt/document/version_vector.h"

namespace crdt {

// `version` without the dots of `epoch` behind `after`.
[[nodiscard]] VersionVector truncate_version(const VersionVector& version, ReplicaId epoch,
                                             std::uint64_t after);

// Whether `theirs`, of a peer, is of another history than `ours`: under a dot of `epoch` behind
// `after` it holds another value, or marks another request as handled; or it knows dots of `epoch`
// that `ours`, which is that run's own, does not. REQUIRES theirs.asker not to cover those dots.
[[nodiscard]] bool forked(const Document& ours, const Fragment& theirs, ReplicaId epoch,
                          std::uint64_t after);

// `document` as if `new_id` had written what `epoch` did behind `after`: each of its dots there,
// live or dead, is one of `new_id`. REQUIRES an `new_id` that `document` does not know.
[[nodiscard]] Document reassign_dots(const Document& document, ReplicaId epoch, std::uint64_t after,
                                     ReplicaId new_id);

}  // namespace crdt
