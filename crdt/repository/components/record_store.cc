#include "crdt/repository/components/record_store.h"

#include <algorithm>
#include <cstdint>

#include "crdt/base/byte_io.h"
#include "crdt/base/checksum.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/store_digest.h"

namespace crdt {

bool RecordStore::insert(Transaction& txn, const Record& record) {
  if (expiry_.expired(record.key, record.value)) return false;
  const Bytes row = keyspace::record(record.key);
  std::optional<std::uint64_t> before;
  if (const auto raw = txn.get(row)) {
    const Result<BytesView> held = verify_checksum(*raw);
    if (!held) {
      txn.put(row, with_checksum(record.value));
      digest_.replace_corrupt(txn, row, record_hash(record.key, record.value));
      corruption_.record_repaired(record.key);
      return true;
    }
    if (!replaces(record.value, *held)) return false;
    before = record_hash(record.key, *held);
  }
  ByteWriter value;
  value.reserve(record.value.size() + kChecksumBytes).bytes(record.value);
  txn.put(row, with_checksum(value.take()));
  digest_.update(row, before, record_hash(record.key, record.value));
  if (digest_.counted()) expiry_.include_in_oldest(record.key, record.value);
  if (digest_.recounting()) expiry_.include_in_recount(record.key, record.value);
  if (on_insert_ && !before) on_insert_(record);
  return true;
}

bool RecordStore::rename(Transaction& txn, const Bytes& key, const Bytes& new_key) {
  const Result<std::optional<Bytes>> value = get(txn, key);
  if (!value || !*value) return false;
  txn.put(keyspace::record(new_key), with_checksum(**value));
  txn.erase(keyspace::record(key));
  digest_.update(keyspace::record(key), record_hash(key, **value), 0);
  digest_.update(keyspace::record(new_key), 0, record_hash(new_key, **value));
  return true;
}

Result<std::optional<Bytes>> RecordStore::get(Transaction& txn, BytesView key) {
  const auto raw = txn.get(keyspace::record(key));
  if (!raw) return std::optional<Bytes>();
  const Result<BytesView> value = verify_checksum(*raw);
  if (!value) return corruption_.report_record(key);
  if (expiry_.expired(key, *value)) return std::optional<Bytes>();
  return std::optional<Bytes>(Bytes(*value));
}

Result<void> RecordStore::scan(Transaction& txn, BytesView prefix, BytesView first,
                               const Visitor& visit) {
  std::optional<Error> error;
  const Bytes row_prefix = keyspace::record(prefix);
  txn.scan(keyspace::record(std::max(prefix, first)), {}, [&](BytesView row, BytesView raw) {
    if (!row.starts_with(row_prefix)) return false;
    const BytesView key = keyspace::tail_of(row);
    const Result<BytesView> value = verify_checksum(raw);
    if (!value) error = corruption_.report_record(key);
    return !value || expiry_.expired(key, *value) || visit(key, *value);
  });
  if (error) return *error;
  return {};
}

Bytes RecordStore::list(Transaction& txn, BytesView from, BytesView until, std::size_t count_max,
                        const std::function<void(BytesView key)>& visit) const {
  Bytes next;
  std::size_t count = 0;
  txn.scan(from, until, [&](BytesView row, BytesView raw) {
    if (count++ == count_max) {
      next = row;
      return false;
    }
    const BytesView key = keyspace::tail_of(row);
    const Result<BytesView> value = verify_checksum(raw);
    if (value && !expiry_.expired(key, *value)) visit(key);
    return true;
  });
  return next;
}

}  // namespace crdt
