// Repository's half that says what is held, and passes documents on, without reading them.
#include <algorithm>
#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/base/checksum.h"
#include "crdt/repository/document_rows.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"

namespace crdt {

// Of each document the first row, which says its name, and the header.
std::size_t Repository::document_holdings(Bytes& from, BytesView until, std::size_t count_max,
                                          const OnHolding& visit) {
  const Bytes end = std::min(Bytes(until), keyspace::documents_end());
  std::size_t count = 0;
  while (from < end && count < count_max) {
    std::string key;
    Bytes header;
    txn_->scan(from, end, [&](BytesView row, BytesView value) {
      key = std::string(keyspace::document_of(row));
      if (row == keyspace::document_header(key)) header = Bytes(value);
      return false;
    });
    if (key.empty()) {
      from = end;
      break;
    }
    from = keyspace::document_end(key);
    ++count;
    if (header.empty()) header = Bytes(txn_->get(keyspace::document_header(key)).value_or(""));
    const auto known = damages_.find(key);
    if (known != damages_.end() && !known->second.healed) continue;
    const Result<BytesView> value = open_value(header);
    const Result<DocumentHeader> read = value ? decode_header(*value) : value.error();
    if (read) visit(key, &read->context);
  }
  return count;
}

Bytes Repository::holdings(Bytes from, BytesView until, std::size_t count_max,
                           const OnHolding& visit) {
  const Bytes end = until.empty() ? keyspace::records_end() : Bytes(until);
  from = std::max(from, keyspace::documents());
  std::size_t count = document_holdings(from, end, count_max, visit);
  if (from < keyspace::documents_end()) return from < end ? from : Bytes();
  from = std::max(from, keyspace::records());
  if (from >= end) return {};
  bool more = false;
  txn_->scan(from, end, [&](BytesView row, BytesView sealed) {
    if (count == count_max) {
      from = Bytes(row);
      more = true;
      return false;
    }
    ++count;
    const Result<BytesView> value = open_value(sealed);
    const BytesView key = keyspace::tail_of(row);
    if (value && !hidden(key, *value)) visit(key, nullptr);
    return true;
  });
  return more ? from : Bytes();
}

std::vector<std::string> Repository::document_keys(std::string_view prefix, std::string_view after,
                                                   std::size_t count) {
  const Bytes begin = keyspace::documents().append(prefix);
  Bytes from = after.empty() ? begin : std::max(begin, keyspace::document_end(after));
  std::vector<std::string> keys;
  for (std::size_t found = 0; found < count; ++found) {
    txn_->scan(from, keyspace::documents_end(), [&](BytesView row, BytesView) {
      if (row.starts_with(begin)) keys.emplace_back(keyspace::document_of(row));
      return false;
    });
    if (keys.size() == found) break;
    from = keyspace::document_end(keys.back());
  }
  return keys;
}

// --- whole documents ---

Result<std::optional<Bytes>> Repository::stored(const std::string& key) {
  // What is in memory is sound whatever became of its rows: fragment() has it, and the walk heals.
  const auto spoilt = [&]() -> Result<std::optional<Bytes>> {
    if (find(key) != nullptr) return std::optional<Bytes>();
    return damaged_document(key);
  };
  if (const auto known = damages_.find(key); known != damages_.end() && !known->second.healed) {
    return spoilt();
  }
  const Bytes header = keyspace::document_header(key);
  std::optional<Bytes> context;
  ByteWriter rows;
  bool damaged = false;
  txn_->scan(keyspace::document_begin(key), keyspace::document_end(key),
             [&](BytesView row, BytesView sealed) {
               const Result<BytesView> value = open_value(sealed);
               damaged = !value;
               if (damaged) return false;
               if (row == header) {
                 context = Bytes(*value);
               } else {
                 rows.short_run(row.substr(1 + key.size())).short_run(*value);
               }
               return true;
             });
  const Bytes others = rows.take();
  if (damaged || (!context && !others.empty())) return spoilt();
  if (!context) return std::optional<Bytes>();
  return std::optional(ByteWriter()
                           .reserve(context->size() + others.size() + sizeof(std::uint64_t))
                           .short_run(*context)
                           .octets(others)
                           .take());
}

std::uint64_t Repository::adopt(const std::string& key, const StoredDocument& stored,
                                ReplicaId holder) {
  if (!stored.as_here() || key == kHorizonKey || find(key) != nullptr || damages_.contains(key))
    return 0;
  const Bytes begin = keyspace::document_begin(key);
  const Bytes header = keyspace::document_header(key);
  if (txn_->get(header)) return 0;
  txn_->fill(header, seal_value(encode(DocumentHeader{head_ + 1, stored.context()})));
  Bytes name;
  Bytes value;  // The same memory for all of them.
  for (const StoredDocument::Row& row : stored.rows()) {
    name.assign(begin, 0, 1 + key.size()).append(row.name);
    value = row.value;
    append_checksum(value, 0);
    txn_->fill(name, value);
  }
  account(begin, std::nullopt, digest_of(key, stored.context(), stored.leaf_sum()));
  return append(LogRow{{holder, 0}, {key}, {}, {}});
}

}  // namespace crdt
