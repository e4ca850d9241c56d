// Horizon: from when on a cluster keeps records.
//
// Shape    a document of its own, under kCutoffKey, that every peer holds and follows as soon as
//          it changes:
//            before      records that were made earlier are forgotten, whatever they are about
//            of/<key>    those that belong to the document `key`, and were made earlier than this
//          Each is a time as text, and of several values the latest counts: it only grows.
// Units    seconds since the Unix epoch, as Slack counts them: records carry what Slack signed.
// Size     some forty bytes for each document that somebody had forgotten.
// Laws     a record is judged by what it says itself, never by when it came, so that peers with
//          equal documents hold equal records: tests/crdt/repository/retention_test.cc.
// Errors   values that are no time, and keys that are no document's, are passed over: peers write
//          them.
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

// What a record says of itself.
struct RecordOrigin {
  WallTime made;
  std::uint64_t document = 0;  // document_id() of the one it belongs to.

  bool operator==(const RecordOrigin&) const = default;
};

[[nodiscard]] std::uint64_t document_id(std::string_view document_key);

class RetentionCutoff {
 public:
  RetentionCutoff() = default;
  explicit RetentionCutoff(const Document& document);

  // Whether anything is forgotten at all.
  [[nodiscard]] bool empty() const { return before_ == WallTime{} && by_document_id_.empty(); }
  [[nodiscard]] bool has_expired(const RecordOrigin& origin) const;

  [[nodiscard]] WallTime before() const { return before_; }
  // Since when the records of this document are kept: the later of both times.
  [[nodiscard]] WallTime of(std::string_view document_key) const;
  // The documents of which records were forgotten, by key, and until when.
  [[nodiscard]] const std::map<std::string, WallTime>& documents() const { return documents_; }

  // The later time of each. True where that is another than before.
  bool join(const RetentionCutoff& other);

  bool operator==(const RetentionCutoff&) const = default;

 private:
  WallTime before_{};
  std::map<std::string, WallTime> documents_;
  std::map<std::uint64_t, WallTime> by_document_id_;  // The same by document_id().
};

// How far a horizon may have come by now, for all records and for those of one document.
struct CutoffLimit {
  WallTime before = WallTime::max();
  WallTime of = WallTime::max();
};

// Whether this leaf, of the document under kCutoffKey, would forget more than that.
[[nodiscard]] bool exceeds_limit(const Leaf& leaf, const CutoffLimit& limit);

// Moves it in `edit`, which is of the document under kCutoffKey: for all records, or for those of
// one document. REQUIRES a document key of keyspace::kDocumentKeyBytesMax at most.
void advance_cutoff(Edit& edit, WallTime before);
void advance_document_cutoff(Edit& edit, std::string_view document_key, WallTime before);

}  // namespace crdt
