// The compact encodings of Push and Pushed, which are sent to every peer for every change. The
// other messages are much rarer, and most use Cap'n Proto (gossip/protocol/wire.h).
//
// All numbers are varints. A Push contains:
// 1. `seq`.
// 2. Twice the number of deltas, plus 1 if `firsthand` is set.
// 3. For each delta, a reference to its document's key (crdt/codec/compact_names.h) and its
//    encoding (crdt/codec/compact_delta.h).
// 4. Records until the end of the body, each a length-prefixed key and value.
//
// A Pushed contains the zigzag-encoded difference of each `seq` from the previous one.
//
// Neither encoding is extensible: a later release must add a message kind. Lists have at most
// kListMax entries. gossip/protocol/wire.h describes errors.
#pragma once

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/codec/compact_names.h"
#include "crdt/document/record.h"
#include "gossip/protocol/message.h"

namespace gossip {

// Leaves written and killed by all deltas of one Push. This limits the memory for a decoded Push,
// because a leaf of three bytes on the wire takes a few hundred in memory.
inline constexpr std::size_t kPushDotsMax = 16'384;

[[nodiscard]] crdt::Bytes push_body(std::uint64_t seq, bool firsthand, const crdt::Change& change,
                                    crdt::SentNames& names);
[[nodiscard]] crdt::Bytes pushed_body(const Pushed& pushed);

[[nodiscard]] crdt::Result<Push> decode_push(crdt::BytesView body,
                                             const crdt::ReceivedNames& names);
[[nodiscard]] crdt::Result<Pushed> decode_pushed(crdt::BytesView body);

// Returns whether `change` is within the limits of a Push, apart from the frame size. Otherwise it
// must be offered by name and fetched in parts.
[[nodiscard]] bool fits_push(const crdt::Change& change);

// Total size of the keys of one change. They share a log row, which an Offer cannot divide.
inline constexpr std::size_t kRowNamesBytesMax = 768 << 10;

// Returns whether one Offer can name everything that `change` touches.
[[nodiscard]] bool fits_offer(const crdt::Change& change);

// Whether a peer may send a record of this size.
[[nodiscard]] inline bool record_fits(std::size_t key_bytes, std::size_t value_bytes) {
  return key_bytes > 0 && key_bytes <= crdt::kRecordKeyBytesMax &&
         value_bytes <= crdt::kRecordValueBytesMax;
}

}  // namespace gossip
