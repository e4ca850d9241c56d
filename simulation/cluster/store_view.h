// StoreView: what a node's store holds, read past its Replica, for the checkers.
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
#include "slack/incident/model/timeline.h"

namespace simulation {

// One document, its leaves by path and in the order of their dots.
struct DocumentView {
  crdt::VersionVector version;
  std::map<std::string, std::vector<crdt::Leaf>, std::less<>> leaves;

  bool operator==(const DocumentView&) const = default;
};

struct StoreView {
  crdt::StoreDigest digest;
  std::map<std::string, DocumentView> documents;  // By key.
  std::map<crdt::Bytes, crdt::Bytes> timeline;    // By record key.
  std::map<crdt::Bytes, crdt::Bytes> requests;
  std::string corruption;  // What could not be read, and why; empty where all could.

  bool operator==(const StoreView&) const = default;

  // How many timeline records each request has, in whichever of a channel's successive incidents
  // has most. Omits keys that start with `except`.
  [[nodiscard]] std::map<crdt::RequestId, std::size_t> timeline_counts(
      std::string_view except = {}) const;
  // What replicas did about each request.
  [[nodiscard]] std::map<crdt::RequestId, std::vector<slack::incident::Detail>> details() const;
};

// Whether a record says that an outbox has sent a message.
[[nodiscard]] inline bool is_receipt(crdt::BytesView key) {
  return key.starts_with("twebhook/") || key.starts_with("tpaging/outbox/");
}

// REQUIRES no open transaction.
[[nodiscard]] StoreView view_of(node::Store& store);
// The first document, record or path that one has and the other has not, or not so. Empty where
// they hold the same.
[[nodiscard]] std::string first_difference(const StoreView& left, const StoreView& right);
// The records alone: without its documents, and thus many times as quick.
[[nodiscard]] StoreView records_of(node::Store& store);

// What a store is known to have, without the values.
struct Outline {
  std::set<crdt::RequestId> timeline_requests;  // Requests with a timeline record.
  std::set<crdt::Bytes> requests;               // Record keys.
  std::map<std::string, crdt::VersionVector, std::less<>> versions;  // Of documents, by key.
  std::set<crdt::Bytes> activities{};                                // Record keys.
};
// Of what can be read of it. REQUIRES no open transaction.
[[nodiscard]] Outline outline_of(node::Store& store);

// What people are shown of each register of a task: by document and path, the value's dot. REQUIRES
// no open transaction.
using VisibleValues = std::map<std::pair<std::string, std::string>, crdt::Dot>;
[[nodiscard]] VisibleValues visible_values(node::Store& store);

// A hash of the rows of all documents and records, without reading what is in them: equal rows are
// equal documents and records, other rows may be. Nothing where one is damaged. REQUIRES no open
// transaction.
[[nodiscard]] std::optional<std::uint64_t> rows_hash(node::Store& store);

// All rows, as they lie there. REQUIRES no open transaction.
[[nodiscard]] std::map<crdt::Bytes, crdt::Bytes> rows_of(node::Store& store);

// Single facts, without reading everything. REQUIRES no open transaction.
[[nodiscard]] bool holds_record(node::Store& store, crdt::BytesView record_key);
// How many tasks of a document have this number.
[[nodiscard]] std::size_t tasks_numbered(node::Store& store, const std::string& document_key,
                                         std::uint32_t number);
// The values of the status that the command `text` sets, where they are several and none was asked
// for later than `asked`.
[[nodiscard]] std::set<crdt::Dot> conflicting_status_dots(node::Store& store,
                                                          const std::string& document_key,
                                                          const std::string& text,
                                                          crdt::WallTime asked);

// The digest of its newest log row, or of an empty store; absent where the row is damaged.
[[nodiscard]] std::optional<crdt::StoreDigest> digest_of(node::Store& store);

}  // namespace simulation
