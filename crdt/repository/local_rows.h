// Checksummed rows that one owner keeps in the store for data that it can rebuild.
//
// They are committed together with the replicated data, but are not replicated, scrubbed or backed
// up. An instance is valid as long as its transaction.
#pragma once

#include <functional>
#include <optional>
#include <string_view>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/repository/transaction.h"

namespace crdt {

class LocalRows {
 public:
  // `value` is an error if the row is corrupt. Returns false to end the scan, and must not write.
  using Visitor = std::function<bool(BytesView key, const Result<BytesView>& value)>;

  LocalRows(Transaction& txn, std::string_view owner);

  // Returns an error if the row is corrupt.
  [[nodiscard]] Result<std::optional<Bytes>> get(BytesView key) const;
  // Both write nothing if the store would stay the same.
  void put(BytesView key, Bytes value) const;
  void erase(BytesView key) const;
  // Visits the rows whose keys start with `prefix` and sort after `after`, in order.
  void scan(BytesView prefix, BytesView after, const Visitor& visit) const;

 private:
  [[nodiscard]] Bytes row(BytesView key) const { return Bytes(prefix_).append(key); }

  Transaction& txn_;
  Bytes prefix_;
};

}  // namespace crdt
