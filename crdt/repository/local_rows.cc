#include "crdt/repository/local_rows.h"

#include <algorithm>
#include <utility>

#include "crdt/base/checksum.h"
#include "crdt/repository/keyspace.h"

namespace crdt {

LocalRows::LocalRows(Transaction& txn, std::string_view owner)
    : txn_(txn), prefix_(keyspace::local_rows(owner)) {}

Result<std::optional<Bytes>> LocalRows::get(BytesView key) const {
  const auto raw = txn_.get(row(key));
  if (!raw) return std::optional<Bytes>();
  const auto value = verify_checksum(*raw);
  if (!value) return value.error();
  return std::optional<Bytes>(*value);
}

void LocalRows::put(BytesView key, Bytes value) const {
  const Bytes stored_key = row(key);
  const Bytes raw = with_checksum(std::move(value));
  if (txn_.get(stored_key) != raw) txn_.put(stored_key, raw);
}

void LocalRows::erase(BytesView key) const {
  const Bytes stored_key = row(key);
  if (txn_.get(stored_key)) txn_.erase(stored_key);
}

void LocalRows::scan(BytesView prefix, BytesView after, const Visitor& visit) const {
  const Bytes begin = row(prefix);
  const Bytes from = after.empty() ? begin : std::max(begin, row(after).append(1, '\0'));
  txn_.scan(from, {}, [&](BytesView key, BytesView raw) {
    return key.starts_with(begin) && visit(key.substr(prefix_.size()), verify_checksum(raw));
  });
}

}  // namespace crdt
