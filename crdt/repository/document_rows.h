// Reads and writes the rows of a document (crdt/repository/keyspace.h): one header, one row for
// each group of leaves (crdt/codec/codec.h), and one for each packed idempotency marker.
//
// These functions keep no state. A corrupt row is an Error, and the caller reports it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/document/document.h"
#include "crdt/document/leaf.h"
#include "crdt/document/version_vector.h"
#include "crdt/repository/stored_document.h"
#include "crdt/repository/transaction.h"

namespace crdt {

struct DocumentHeader {
  std::uint64_t seq = 0;  // The log row that last changed the document.
  VersionVector version;

  bool operator==(const DocumentHeader&) const = default;
};

[[nodiscard]] Bytes encode(const DocumentHeader& header);
[[nodiscard]] Result<DocumentHeader> decode_header(BytesView bytes);

// Decodes any row but the header. `value` has no checksum. A marker is returned as a leaf.
[[nodiscard]] Result<std::vector<Leaf>> leaves_of_row(BytesView row, BytesView value);

struct LoadedDocument {
  Document document;
  std::uint64_t seq = 0;  // The log row that last changed the document.
};

// These three return an empty value if the document does not exist.
[[nodiscard]] Result<LoadedDocument> read_document(Transaction& txn, const std::string& key);
[[nodiscard]] Result<DocumentHeader> read_document_header(Transaction& txn, const std::string& key);
[[nodiscard]] Result<std::uint64_t> read_document_seq(Transaction& txn, const std::string& key);

// Returns an error if the group does not exist.
[[nodiscard]] Result<std::vector<Leaf>> read_document_group(Transaction& txn,
                                                            const std::string& key,
                                                            std::string_view group);
[[nodiscard]] Result<std::vector<IdempotencyMarker>> read_document_markers(Transaction& txn,
                                                                           const std::string& key);

// The readable part of a corrupt document.
struct DocumentRemains {
  bool header_lost = false;              // The header is unreadable or misses an intact leaf.
  VersionVector known;                   // Covers the header, if readable, and all intact leaves.
  std::vector<Leaf> intact;              // The leaves of the intact rows.
  std::vector<std::string> lost_groups;  // The names of the corrupt rows.
};
[[nodiscard]] DocumentRemains read_document_remains(Transaction& txn, const std::string& key);

// Writes the header and the rows in `touched`.
void write_document(Transaction& txn, const std::string& key, const Document& document,
                    std::uint64_t seq, const Touched& touched);
// Erases all rows of `key`, then writes `document` unless it is empty. REQUIRES
// document.fully_loaded().
void replace_document(Transaction& txn, const std::string& key, const Document& document,
                      std::uint64_t seq);

// Returns the rows in the format of StoredDocument, or nothing if the document does not exist.
[[nodiscard]] Result<std::optional<Bytes>> export_document(Transaction& txn,
                                                           const std::string& key);
// Writes the rows of `stored`. Returns false, and writes nothing, if the document exists.
// REQUIRES stored.has_local_layout().
[[nodiscard]] bool import_document(Transaction& txn, const std::string& key,
                                   const StoredDocument& stored, std::uint64_t seq);

// These three find the first document that has a row at or after the row key `from`.
[[nodiscard]] std::optional<std::string> first_document_key(Transaction& txn, BytesView from);

struct DocumentExtent {
  std::string key;
  std::size_t rows = 0;
};
[[nodiscard]] std::optional<DocumentExtent> first_document_extent(Transaction& txn, BytesView from);

struct KeyedHeader {
  std::string key;
  Result<DocumentHeader> header;
};
// Considers only rows before `until`.
[[nodiscard]] std::optional<KeyedHeader> first_document_header(Transaction& txn, BytesView from,
                                                               BytesView until);

}  // namespace crdt
