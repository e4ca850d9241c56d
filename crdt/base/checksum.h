// Checksums that detect accidental corruption of stored values.
//
// A stored value is followed by its hash64 (crdt/base/hash64.h), big-endian. This is no defense
// against an attacker, who could write a matching checksum.
#pragma once

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"

namespace crdt {

inline constexpr std::size_t kChecksumBytes = 8;  // Misses one corruption in 2^64.

// Returns `value` followed by its checksum.
[[nodiscard]] Bytes with_checksum(Bytes value);

// Appends the checksum of out.substr(from) to `out`.
void append_checksum(Bytes& out, std::size_t from);

// Returns a view of `raw` without its checksum. Returns an error if the checksum is missing or
// wrong.
[[nodiscard]] Result<BytesView> verify_checksum(BytesView raw);

}  // namespace crdt
