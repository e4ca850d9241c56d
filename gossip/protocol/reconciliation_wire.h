// What one side of a survey (gossip/sync/reconciliation.h) says by name, as bytes.
//
// Shape    keys ascend, so that each says only how it differs from the one before, as contexts do;
//          a replica id is spelt out once and a number from then on. Who answers says of a document
//          that the other has named which one it is, and how the contexts differ.
// Size     some five bytes a document: a hundred that differ take a fifth of the sketch that found
//          them.
// Errors   what breaks a limit of crdt/codec/codec.h, or is more than kEntriesMax, is an Error.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "gossip/protocol/message.h"

namespace gossip {

struct ItemList {
  // Where the speaker's log stood before it began to look. 0: this names nothing for a cursor.
  std::uint64_t head = 0;
  std::vector<DocumentVersion> documents;
  std::vector<crdt::Bytes> records;

  bool operator==(const ItemList&) const = default;
};

// Of all contexts together, in memory: 2 MB. Each may be like the one before, which takes a byte.
inline constexpr std::size_t kEntriesMax = 131'072;
[[nodiscard]] std::size_t entries_of(const ItemList& items);

// `in_reply_to`: what the other side has named, where this answers it.
[[nodiscard]] crdt::Bytes encode(const ItemList& items, const ItemList& in_reply_to = {});
[[nodiscard]] crdt::Result<ItemList> decode_item_list(crdt::BytesView bytes,
                                                      const ItemList& in_reply_to = {});

}  // namespace gossip
