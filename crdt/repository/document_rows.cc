#include "crdt/repository/document_rows.h"

#include <algorithm>
#include <iterator>
#include <string_view>
#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/base/check.h"
#include "crdt/base/checksum.h"
#include "crdt/codec/codec.h"
#include "crdt/document/idempotency_marker.h"
#include "crdt/repository/keyspace.h"

namespace crdt {
namespace {

constexpr std::size_t kUsualHeaderBytes = 128;  // Enough for seven replica ids.

Result<DocumentHeader> open_header(BytesView raw) {
  const Result<BytesView> value = verify_checksum(raw);
  return value ? decode_header(*value) : value.error();
}

// Passes each row in [from, to) to `visit`, without its checksum. Stops at the first wrong checksum
// or at the first error that `visit` returns.
template <class Visit>
Result<void> scan_verified(Transaction& txn, BytesView from, BytesView to, Visit visit) {
  Result<void> result;
  txn.scan(from, to, [&](BytesView row, BytesView raw) {
    const Result<BytesView> value = verify_checksum(raw);
    result = value ? visit(row, *value) : value.error();
    return result.has_value();
  });
  return result;
}

Result<void> append_marker(BytesView value, std::vector<IdempotencyMarker>& markers) {
  const Result<IdempotencyMarker> marker = decode_marker(value);
  if (!marker) return marker.error();
  markers.push_back(*marker);
  return {};
}

}  // namespace

Bytes encode(const DocumentHeader& header) {
  ByteWriter out;
  out.reserve(kUsualHeaderBytes).number(header.seq);
  for (const auto& [replica, counter] : header.version.entries()) {
    out.number(replica.value).number(counter);
  }
  return out.take();
}

Result<DocumentHeader> decode_header(BytesView bytes) {
  ByteReader in(bytes);
  DocumentHeader header;
  header.seq = in.number();
  while (in.left() > 0 && !in.bad()) {
    const ReplicaId replica{in.number()};
    const std::uint64_t counter = in.number();
    const auto& entries = header.version.entries();
    const bool ascends = entries.empty() || entries.back().first < replica;
    if (!ascends || replica == ReplicaId{} || counter == 0) {
      return Error("document header is malformed");
    }
    header.version.advance(replica, counter);
  }
  if (!in.at_end()) return Error("document header is truncated");
  return header;
}

Result<std::vector<Leaf>> leaves_of_row(BytesView row, BytesView value) {
  if (!keyspace::is_marker(row)) return decode_leaves(value);
  const Result<IdempotencyMarker> marker = decode_marker(value);
  if (!marker) return marker.error();
  return std::vector<Leaf>{unpack(*marker)};
}

Result<LoadedDocument> read_document(Transaction& txn, const std::string& key) {
  DocumentHeader header;
  std::vector<Leaf> leaves;
  std::vector<IdempotencyMarker> markers;
  const Bytes header_row = keyspace::document_header(key);
  const auto add_row = [&](BytesView row, BytesView value) -> Result<void> {
    if (row == header_row) {
      Result<DocumentHeader> stored = decode_header(value);
      if (!stored) return stored.error();
      header = std::move(*stored);
      return {};
    }
    if (keyspace::is_marker(row)) return append_marker(value, markers);
    Result<std::vector<Leaf>> group = decode_leaves(value);
    if (!group) return group.error();
    std::move(group->begin(), group->end(), std::back_inserter(leaves));
    return {};
  };
  const Result<void> read =
      scan_verified(txn, keyspace::document_begin(key), keyspace::document_end(key), add_row);
  if (!read) return read.error();
  const auto covered = [&](const auto& one) { return header.version.covers(one.dot); };
  if (!std::all_of(leaves.begin(), leaves.end(), covered) ||
      !std::all_of(markers.begin(), markers.end(), covered)) {
    return Error("a leaf is not covered by the version vector");
  }
  return LoadedDocument{Document(std::move(header.version), std::move(leaves), markers),
                        header.seq};
}

Result<DocumentHeader> read_document_header(Transaction& txn, const std::string& key) {
  const auto raw = txn.get(keyspace::document_header(key));
  return raw ? open_header(*raw) : DocumentHeader{};
}

Result<std::uint64_t> read_document_seq(Transaction& txn, const std::string& key) {
  const auto raw = txn.get(keyspace::document_header(key));
  if (!raw) return std::uint64_t{0};
  const Result<BytesView> value = verify_checksum(*raw);
  if (!value) return value.error();
  return ByteReader(*value).number();
}

Result<std::vector<Leaf>> read_document_group(Transaction& txn, const std::string& key,
                                              std::string_view group) {
  const auto raw = txn.get(keyspace::document_group(key, group));
  if (!raw) return Error("a leaf group is missing");
  const Result<BytesView> value = verify_checksum(*raw);
  return value ? decode_leaves(*value) : value.error();
}

Result<std::vector<IdempotencyMarker>> read_document_markers(Transaction& txn,
                                                             const std::string& key) {
  std::vector<IdempotencyMarker> markers;
  const Bytes first = keyspace::document_marker(key, {});
  const Bytes last = keyspace::document_marker(key, {{UINT64_MAX}, UINT64_MAX});
  const Result<void> read = scan_verified(
      txn, first, last, [&](BytesView, BytesView value) { return append_marker(value, markers); });
  if (!read) return read.error();
  return markers;
}

DocumentRemains read_document_remains(Transaction& txn, const std::string& key) {
  DocumentRemains remains;
  remains.header_lost = true;
  const Bytes header_row = keyspace::document_header(key);
  const Bytes begin = keyspace::document_begin(key);
  txn.scan(begin, keyspace::document_end(key), [&](BytesView row, BytesView raw) {
    if (row == header_row) {
      const Result<DocumentHeader> header = open_header(raw);
      remains.header_lost = !header;
      if (header) remains.known.join(header->version);
      return true;
    }
    const Result<BytesView> value = verify_checksum(raw);
    Result<std::vector<Leaf>> group = value ? leaves_of_row(row, *value) : value.error();
    if (!group) remains.lost_groups.emplace_back(keyspace::group_of_row(row));
    if (group) std::move(group->begin(), group->end(), std::back_inserter(remains.intact));
    return true;
  });
  for (const Leaf& leaf : remains.intact) {
    if (remains.known.covers(leaf.dot)) continue;
    remains.header_lost = true;
    remains.known.advance(leaf.dot.replica, leaf.dot.counter);
  }
  return remains;
}

void write_document(Transaction& txn, const std::string& key, const Document& document,
                    std::uint64_t seq, const Touched& touched) {
  txn.put(keyspace::document_header(key),
          with_checksum(encode(DocumentHeader{seq, document.version()})));
  for (const std::string& name : touched.groups) {
    const Document::NamedGroup* group = document.find_group(name);
    const Bytes row = keyspace::document_group(key, name);
    if (group == nullptr) {
      txn.erase(row);
    } else {
      txn.put(row, with_checksum(encode_leaves(group->second)));
    }
  }
  for (const Dot& dot : touched.markers) {
    const Bytes row = keyspace::document_marker(key, dot);
    if (const auto marker = document.markers().find(dot)) {
      txn.put(row, with_checksum(encode(*marker)));
    } else {
      txn.erase(row);
    }
  }
}

void replace_document(Transaction& txn, const std::string& key, const Document& document,
                      std::uint64_t seq) {
  CHECK(document.fully_loaded());
  std::vector<Bytes> rows;
  txn.scan(keyspace::document_begin(key), keyspace::document_end(key),
           [&](BytesView row, BytesView) {
             rows.emplace_back(row);
             return true;
           });
  for (const Bytes& row : rows) txn.erase(row);
  if (document.empty()) return;
  Touched all;
  for (const auto& [name, leaves] : document.groups()) all.groups.push_back(name);
  for (const IdempotencyMarker& marker : document.markers().all())
    all.markers.push_back(marker.dot);
  write_document(txn, key, document, seq, all);
}

Result<std::optional<Bytes>> export_document(Transaction& txn, const std::string& key) {
  const Bytes header_row = keyspace::document_header(key);
  std::optional<Bytes> header;
  ByteWriter rows;
  const auto add_row = [&](BytesView row, BytesView value) -> Result<void> {
    if (row == header_row) {
      header = Bytes(value);
    } else {
      rows.length_prefixed(row.substr(1 + key.size())).length_prefixed(value);
    }
    return {};
  };
  const Result<void> read =
      scan_verified(txn, keyspace::document_begin(key), keyspace::document_end(key), add_row);
  if (!read) return read.error();
  const Bytes others = rows.take();
  if (!header && !others.empty()) return Error("the document header is missing");
  if (!header) return std::optional<Bytes>();
  return std::optional(ByteWriter()
                           .reserve(header->size() + others.size() + sizeof(std::uint64_t))
                           .length_prefixed(*header)
                           .bytes(others)
                           .take());
}

bool import_document(Transaction& txn, const std::string& key, const StoredDocument& stored,
                     std::uint64_t seq) {
  const Bytes header_row = keyspace::document_header(key);
  if (txn.get(header_row)) return false;
  txn.put_bulk(header_row, with_checksum(encode(DocumentHeader{seq, stored.version()})));
  Bytes name;  // Both buffers are reused for all rows.
  Bytes value;
  for (const StoredDocument::Row& row : stored.rows()) {
    name.assign(header_row, 0, 1 + key.size()).append(row.name);
    value = row.value;
    append_checksum(value, 0);
    txn.put_bulk(name, value);
  }
  return true;
}

std::optional<std::string> first_document_key(Transaction& txn, BytesView from) {
  std::optional<std::string> key;
  txn.scan(from, keyspace::documents_end(), [&](BytesView row, BytesView) {
    key = std::string(keyspace::document_of(row));
    return false;
  });
  return key;
}

std::optional<DocumentExtent> first_document_extent(Transaction& txn, BytesView from) {
  std::optional<DocumentExtent> extent;
  txn.scan(from, keyspace::documents_end(), [&](BytesView row, BytesView) {
    const std::string_view key = keyspace::document_of(row);
    if (!extent) extent = DocumentExtent{std::string(key), 0};
    if (extent->key != key) return false;
    ++extent->rows;
    return true;
  });
  return extent;
}

std::optional<KeyedHeader> first_document_header(Transaction& txn, BytesView from,
                                                 BytesView until) {
  std::string key;
  Bytes raw;
  txn.scan(from, until, [&](BytesView row, BytesView value) {
    key = std::string(keyspace::document_of(row));
    if (row == keyspace::document_header(key)) raw = Bytes(value);  // Saves a lookup.
    return false;
  });
  if (key.empty()) return std::nullopt;
  if (raw.empty()) raw = Bytes(txn.get(keyspace::document_header(key)).value_or(""));
  return KeyedHeader{std::move(key), open_header(raw)};
}

}  // namespace crdt
