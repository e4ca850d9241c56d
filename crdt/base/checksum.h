// Checksum: finds stored values that a disk, a bad copy or a stray write has changed.
//
// Shape    value, then the 8 bytes of its hash64 (crdt/base/hash64.h), big-endian. It guards
//          against accidents, not against people: whoever can write the store can write the sum.
// Errors   a value too short to hold a sum, or with a wrong one, is an Error: the store is damaged.
#pragma once

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"

namespace crdt {

inline constexpr std::size_t kChecksumBytes = 8;  // 1 damage in 2^64 goes unseen.

// `value` with its checksum behind it.
[[nodiscard]] Bytes with_checksum(Bytes value);

// Puts the checksum of what lies behind byte `from` at its end.
void append_checksum(Bytes& out, std::size_t from);

// The value inside `raw`: a view of it, valid as long as `raw` is.
[[nodiscard]] Result<BytesView> verify_checksum(BytesView raw);

}  // namespace crdt
