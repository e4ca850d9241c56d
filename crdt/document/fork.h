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

// `context` without the dots of `run` behind `after`.
[[nodiscard]] VersionVector cut_back(const VersionVector& context, ReplicaId run,
                                     std::uint64_t after);

// Whether `theirs`, of a peer, is of another history than `ours`: under a dot of `run` behind
// `after` it holds another value, or marks another request as handled; or it knows dots of `run`
// that `ours`, which is that run's own, does not. REQUIRES theirs.asker not to cover those dots.
[[nodiscard]] bool forked(const Document& ours, const Fragment& theirs, ReplicaId run,
                          std::uint64_t after);

// `document` as if `anew` had written what `run` did behind `after`: each of its dots there, live
// or dead, is one of `anew`. REQUIRES an `anew` that `document` does not know.
[[nodiscard]] Document ascribed(const Document& document, ReplicaId run, std::uint64_t after,
                                ReplicaId anew);

}  // namespace crdt
