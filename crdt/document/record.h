// A record is an immutable key-value pair, such as a timeline event, a request record or a picture.
//
// The first byte of the key is the record's kind. The rest, such as a KSUID or a content hash,
// defines the order for reading. The kind defines the format of the value.
//
// Records merge by union. If a faulty peer sends another value for a key, the greater value wins,
// so the union stays commutative, associative and idempotent (tests/crdt/document/record_test.cc).
// The limits below also apply to records from peers.
#pragma once

#include <cstddef>

#include "crdt/base/bytes.h"

namespace crdt {

// Leaves room for a prefix in LMDB's 511 bytes.
inline constexpr std::size_t kRecordKeyBytesMax = 255;
// Fits a 1,024 x 1,024 picture, and fits in a frame (gossip/crypto/secure_channel.h).
inline constexpr std::size_t kRecordValueBytesMax = 1'048'576;

struct Record {
  Bytes key;
  Bytes value;

  bool operator==(const Record&) const = default;
};

[[nodiscard]] inline Bytes record_key(char kind, BytesView ordered) {
  return Bytes(1, kind) += ordered;
}

// REQUIRES a non-empty key. The codec guarantees that.
[[nodiscard]] inline char kind_of(BytesView key) { return key.front(); }

// Returns true if the value `candidate` replaces the stored value `held` of the same key.
[[nodiscard]] inline bool replaces(BytesView candidate, BytesView held) { return candidate > held; }

}  // namespace crdt
