// The rows of the replication log, and cursors into it.
//
// The log is an index by sequence number, like CouchDB's by_seq index behind /_changes. Each change
// appends a row that names the documents and records that it touched. A row is stale once later
// rows supersede it. Readers skip stale rows, and the next scrub purges them.
//
// Sequence numbers count from 1 across all epochs of a store. Purged rows leave gaps.
#pragma once

#include <compare>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/document/dot.h"

namespace crdt {

// A position in a store's log, together with the epoch of that store in which it was read.
struct Cursor {
  ReplicaId epoch;
  std::uint64_t seq = 0;

  auto operator<=>(const Cursor&) const = default;
};

// A summary of a whole store. Stores with equal digests have the same documents and records, except
// with a probability of 2^-64.
struct StoreDigest {
  std::uint64_t documents = 0;
  std::uint64_t records = 0;
  std::uint64_t hash = 0;  // The sum of all items' hashes (store_digest.h), modulo 2^64.

  bool operator==(const StoreDigest&) const = default;
};

// What a change did to one document. The default stands for anything.
struct Touch {
  // An *area* is all paths that begin with the same character.
  [[nodiscard]] static constexpr std::uint64_t area_of(std::string_view path) {
    return path.empty() ? 1 : std::uint64_t{1} << (static_cast<unsigned char>(path.front()) % 64);
  }

  // Whether it has written or removed something in the path's area.
  [[nodiscard]] bool includes(std::string_view path) const { return (areas & area_of(path)) != 0; }
  [[nodiscard]] bool is_within(std::initializer_list<std::string_view> paths) const {
    std::uint64_t others = areas;
    for (const std::string_view path : paths) others &= ~area_of(path);
    return others == 0;
  }

  std::uint64_t areas = UINT64_MAX;  // Packed idempotency markers are in none.
  // False only if its author had seen every change to the document that this store had, and it has
  // left no other value beside one of its own, as an edit of an outdated form does.
  bool has_crossed = true;

  bool operator==(const Touch&) const = default;
};

struct LogRow {
  // Where the change came from:
  // - {epoch, seq}: its author pushed it, and has it in that row of its own log.
  // - {epoch, 0}: that epoch had the whole state of the row's items when the row was written.
  // - {}: anything else.
  Cursor source;
  std::vector<std::string> documents;
  std::vector<Bytes> records;  // Record keys.
  StoreDigest digest;          // The store's digest after this change.
  // Empty unless the store's own epoch, `source`, wrote the whole change. Then it holds that
  // epoch's counter in each of `documents` before the change. A peer that has all earlier rows
  // lacks only the dots above these counters.
  std::vector<std::uint64_t> previous_counters;
  // One for each of `documents`, or none. They are not stored, so only recent rows have them.
  std::vector<Touch> touches{};

  bool operator==(const LogRow&) const = default;
};

[[nodiscard]] Bytes encode(const LogRow& row);
[[nodiscard]] Result<LogRow> decode_log_row(BytesView bytes);

}  // namespace crdt
