// The encoding of pushed deltas. A link carries thousands of similar ones, so repeated names become
// references (crdt/codec/compact_names.h) and derivable fields are omitted. A typical event in a
// cluster of three takes about 50 bytes plus its values. Other messages use crdt/codec/codec.h.
//
// Numbers are varints. A *name* is a reference or a literal. A delta consists of:
//
//   a count, then the 8-byte name of each replica id in the delta, in ascending order
//   for each of them, its counter in `after`, or 0
//   for each of them, the amount by which `advance` exceeds `after`, or 0
//   a count, then each killed dot
//   a count, then each written leaf: a byte of LeafFlags, and the fields that they do not imply
//     dot
//     origin     the request id (16 bytes) and the author's name
//     path       two names: the group (crdt/document/leaf.h) with its trailing slash, and the rest
//     timestamp  the difference from the previous leaf's, zigzag-encoded
//     value      length-prefixed
//
// A dot is relative to the previous dot in its list. It has the difference of the replica indices,
// then the counter. If the replica is the same, the counter is a difference too. The first leaf is
// relative to one with timestamp 0, an empty origin, and the dot just before the first new dot.
//
// Every delta that decode_delta() accepts survives a round trip. read_compact() enforces the same
// limits and invariants as decode_delta().
#pragma once

#include "crdt/base/byte_io.h"
#include "crdt/base/result.h"
#include "crdt/codec/compact_names.h"
#include "crdt/document/delta.h"

namespace crdt {

void write_compact(ByteWriter& out, const Delta& delta, SentNames& names);

// Consumes one delta from `in`.
[[nodiscard]] Result<Delta> read_compact(ByteReader& in, const ReceivedNames& names);

}  // namespace crdt
