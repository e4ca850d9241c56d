// An atomic transaction on an ordered key-value store. It is pure code's only access to storage.
//
// Production uses LMDB. The simulator uses a store that loses unsynced commits in a crash. There is
// one transaction at a time, on the driver's thread.
//
// Errors such as a full disk are reported by the commit, not by these methods. After an error,
// reads may return nothing, and the driver discards everything that the batch computed.
#pragma once

#include <functional>
#include <optional>
#include <string_view>

#include "crdt/base/bytes.h"

namespace crdt {

class Transaction {
 public:
  virtual ~Transaction() = default;

  // The view is valid until the next write.
  [[nodiscard]] virtual std::optional<BytesView> get(BytesView key) = 0;
  virtual void put(BytesView key, BytesView value) = 0;
  virtual void erase(BytesView key) = 0;

  // Like put(), for bulk loads of new, adjacent keys. May bypass the journal.
  virtual void put_bulk(BytesView key, BytesView value) { put(key, value); }

  // Calls `visit(key, value)` for keys in [from, to) in order, until it returns false. `visit` must
  // not write. An empty `to` means "to the end".
  virtual void scan(BytesView from, BytesView to,
                    const std::function<bool(BytesView key, BytesView value)>& visit) = 0;

  // Returns the last key in [from, to), if any.
  [[nodiscard]] virtual std::optional<Bytes> last_key(BytesView from, BytesView to) = 0;
};

}  // namespace crdt
