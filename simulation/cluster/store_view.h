// Reads a node's store directly, bypassing its Replica, for the checkers.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/request_id.h"
#include "crdt/document/leaf.h"
#include "crdt/document/version_vector.h"
#include "crdt/repository/log_row.h"
#include "node/core/store.h"
#include "slack/domain/incident/model/timeline.h"

namespace simulation {

// One document. The siblings at each path are sorted by dot.
struct DocumentView {
  crdt::VersionVector version;
  std::map<std::string, std::vector<crdt::Leaf>, std::less<>> leaves;

  bool operator==(const DocumentView&) const = default;
};

using TimelineCounts = std::map<crdt::RequestId, std::size_t>;

struct StoreView {
  crdt::StoreDigest digest;
  std::map<std::string, DocumentView> documents;  // By key.
  std::map<crdt::Bytes, crdt::Bytes> timeline;    // By record key.
  std::map<crdt::Bytes, crdt::Bytes> requests;
  std::string corruption;  // The first read error, or empty.

  bool operator==(const StoreView&) const = default;

  // Counts each request's timeline records. If a request reached several of a channel's successive
  // incidents, it takes the highest count. Omits keys that start with `except`.
  [[nodiscard]] TimelineCounts timeline_counts(std::string_view except = {}) const;
  // Returns what each request changed, with one entry for each time that a replica handled it.
  [[nodiscard]] std::map<crdt::RequestId, std::vector<slack::incident::Detail>> details() const;
};

// Whether a record says that an outbox has sent a message.
[[nodiscard]] bool is_receipt(crdt::BytesView key);
// Names the first document whose kind documents.h does not declare, or returns "".
[[nodiscard]] std::string undeclared_document(const StoreView& view);

// REQUIRES no open transaction.
[[nodiscard]] StoreView view_of(node::Store& store);
// Names the first document, record or path that differs, or returns "".
[[nodiscard]] std::string first_difference(const StoreView& left, const StoreView& right);

// The keys and version vectors of a store, without the values.
struct Outline {
  std::set<crdt::RequestId> timeline_requests;  // Requests with a timeline record.
  std::set<crdt::Bytes> requests;               // Record keys.
  std::map<std::string, crdt::VersionVector, std::less<>> versions;  // By document key.
  std::set<crdt::Bytes> activities{};                                // Record keys.
};
// Skips unreadable rows. REQUIRES no open transaction.
[[nodiscard]] Outline outline_of(node::Store& store);

// The dot of the value that users see in each task field, by document key and path.
// visible_values() REQUIRES no open transaction.
using VisibleValues = std::map<std::pair<std::string, std::string>, crdt::Dot>;
[[nodiscard]] VisibleValues visible_values(node::Store& store);

// Hashes the rows of all documents and records without decoding them. Equal hashes imply equal
// contents, but equal contents can have different rows. Returns nothing if a row is corrupted.
// REQUIRES no open transaction.
[[nodiscard]] std::optional<std::uint64_t> rows_hash(node::Store& store);

// Returns all rows as stored. REQUIRES no open transaction.
[[nodiscard]] std::map<crdt::Bytes, crdt::Bytes> rows_of(node::Store& store);

// The remaining functions read only a few rows. Each REQUIRES no open transaction.
[[nodiscard]] bool holds_record(node::Store& store, crdt::BytesView record_key);
// Counts the document's tasks that have this number.
[[nodiscard]] std::size_t tasks_numbered(node::Store& store, const std::string& document_key,
                                         std::uint32_t number);
// If the command `text` sets a status that is in conflict, returns the dots of its siblings.
// Returns an empty set if a sibling was requested after `asked`.
[[nodiscard]] std::set<crdt::Dot> conflicting_status_dots(node::Store& store,
                                                          const std::string& document_key,
                                                          const std::string& text,
                                                          crdt::WallTime asked);

// Returns the digest in the newest log row, or that of an empty store. Returns nothing if the row
// is corrupted.
[[nodiscard]] std::optional<crdt::StoreDigest> digest_of(node::Store& store);

}  // namespace simulation
