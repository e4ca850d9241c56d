// The retention cutoff: the time before which records are expired.
//
// It is replicated in the document kCutoffKey, and takes effect on each peer as soon as that
// document changes. Each value is a decimal number of seconds since the Unix epoch, in Slack's
// time.
//
//   before    the cutoff for all records
//   of/<key>  the cutoff for the records that belong to the document <key>; about 40 bytes each
//
// Invariants (tests/crdt/repository/retention_test.cc):
// 1. A cutoff never decreases. Of several values, the latest time applies.
// 2. Expiry depends only on a record's content, not on when it arrived. Peers with the same cutoffs
//    therefore expire the same records.
// 3. Invalid times and document keys are ignored, because any peer can write them.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"
#include "crdt/document/document.h"
#include "crdt/document/edit.h"

namespace crdt {

inline constexpr std::string_view kCutoffKey = "cluster/horizon";

// The creation time and the document of a record, as read from its key and value.
struct RecordOrigin {
  WallTime made;
  std::uint64_t document = 0;  // The document_id() of the document that the record belongs to.

  bool operator==(const RecordOrigin&) const = default;
};

[[nodiscard]] std::uint64_t document_id(std::string_view document_key);

class RetentionCutoff {
 public:
  RetentionCutoff() = default;
  explicit RetentionCutoff(const Document& document);

  // Returns true if no cutoff is set.
  [[nodiscard]] bool empty() const { return before_ == WallTime{} && by_document_id_.empty(); }
  [[nodiscard]] bool has_expired(const RecordOrigin& origin) const;

  [[nodiscard]] WallTime before() const { return before_; }
  // Returns the effective cutoff for a document's records: the later of before() and its own.
  [[nodiscard]] WallTime of(std::string_view document_key) const;
  // The cutoffs of individual documents, by document key.
  [[nodiscard]] const std::map<std::string, WallTime>& documents() const { return documents_; }

  // Raises each cutoff to that of `other`. Returns true if anything changed.
  bool join(const RetentionCutoff& other);

  bool operator==(const RetentionCutoff&) const = default;

 private:
  WallTime before_{};
  std::map<std::string, WallTime> documents_;
  std::map<std::uint64_t, WallTime> by_document_id_;  // The same entries as documents_.
};

// The latest acceptable values of the cutoff for all records, and of the cutoff for one document.
struct CutoffLimit {
  WallTime before = WallTime::max();
  WallTime of = WallTime::max();
};

// Returns true if `leaf`, from the document kCutoffKey, sets a cutoff later than `limit` allows.
[[nodiscard]] bool exceeds_limit(const Leaf& leaf, const CutoffLimit& limit);

// Write the cutoff for all records, or for one document's records. `edit` must be an edit of the
// document kCutoffKey. REQUIRES document_key.size() <= keyspace::kDocumentKeyBytesMax.
void advance_cutoff(Edit& edit, WallTime before);
void advance_document_cutoff(Edit& edit, std::string_view document_key, WallTime before);

}  // namespace crdt
