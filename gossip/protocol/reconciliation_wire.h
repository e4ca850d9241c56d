// Encodes the lists of differing items that peers exchange in set reconciliation
// (gossip/sync/reconciliation.h).
//
// Keys are sorted, and each key and version vector is encoded relative to the previous one. A
// replica id is written in full once, and as an index afterwards. A reply refers to a document of
// the other side's list by position, and encodes its version relative to that one.
//
// A document takes about five bytes, so a list of a hundred is a fifth of the sketch that found
// them. Input that exceeds kEntriesMax or a limit of crdt/codec/codec.h is an error.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "gossip/protocol/message.h"

namespace gossip {

struct ItemList {
  // The head of the sender's log before it read the first name. 0 if the list must not set a
  // cursor.
  std::uint64_t head = 0;
  std::vector<DocumentVersion> documents;
  std::vector<crdt::Bytes> records;

  bool operator==(const ItemList&) const = default;
};

// Entries of all version vectors in a list, which take 2 MB of memory. The message size does not
// limit them, because a repeated vector takes one byte.
inline constexpr std::size_t kEntriesMax = 131'072;
[[nodiscard]] std::size_t entries_of(const ItemList& items);

// `in_reply_to` is the other side's list, if this one answers it.
[[nodiscard]] crdt::Bytes encode(const ItemList& items, const ItemList& in_reply_to = {});
[[nodiscard]] crdt::Result<ItemList> decode_item_list(crdt::BytesView bytes,
                                                      const ItemList& in_reply_to = {});

}  // namespace gossip
