// The row keys of a store. The first byte gives the kind of row, and numbers are 8 bytes,
// big-endian.
//
//   d <document key> 00 h// <dot>    a packed idempotency marker
//   d <document key> 00 h0//         the document's header: its last log row and its version
//   d <document key> 00 <group>      the leaves of one group
//   r <record key>                   a record
//   l <seq>                          a log row
//   c <peer public key>              this store's cursor into that peer's log
//   u <ordinal> <first seq> <epoch>  the start of an epoch
//   k                                the reason why this store is catching up, if it is
//   w                                the peer that detected a rollback of the last epoch, if any
//   j                                identifies the rules that validated the peers' changes
//   q                                present while the digest needs a recount
//   x <document key>                 the repair state of a corrupt document
//   f <feature name>                 the last log row that a feature has processed
//   m <owner> 00 <key>               local data that can be rebuilt (local_rows.h)
//
// A document key has no 00 byte, so the row ranges of documents do not overlap. No group name has
// two slashes, so none collides with a marker or the header.
//
// The header sorts between the markers and the tasks ("t/..."), so a command changes few pages.
// Markers are keyed by dot, so those that a peer writes or expires in sequence are adjacent.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "crdt/base/bytes.h"
#include "crdt/document/dot.h"

namespace crdt::keyspace {

// With a group name, fits LMDB's 511 bytes.
inline constexpr std::size_t kDocumentKeyBytesMax = 200;

[[nodiscard]] bool valid_document_key(std::string_view key);

[[nodiscard]] Bytes document_begin(std::string_view key);  // A lower bound of the rows of `key`.
[[nodiscard]] Bytes document_header(std::string_view key);
[[nodiscard]] Bytes document_group(std::string_view key, std::string_view group);
[[nodiscard]] Bytes document_marker(std::string_view key, const Dot& dot);
[[nodiscard]] bool is_marker(BytesView row);  // REQUIRES the key of a document's row.
[[nodiscard]] bool is_marker_of(BytesView row, const Dot& dot);
[[nodiscard]] Bytes documents_end();
[[nodiscard]] Bytes document_end(std::string_view key);  // Just past the last row of `key`.
[[nodiscard]] Bytes documents();
[[nodiscard]] Bytes record(BytesView record_key);
[[nodiscard]] Bytes records();
[[nodiscard]] Bytes records_end();
[[nodiscard]] Bytes log(std::uint64_t seq);
[[nodiscard]] Bytes log_end();
[[nodiscard]] Bytes cursor(BytesView peer);
[[nodiscard]] Bytes feature_cursor(std::string_view feature);
[[nodiscard]] Bytes local_rows(std::string_view owner);
[[nodiscard]] Bytes cursors_end();
[[nodiscard]] Bytes epoch(std::uint64_t ordinal, std::uint64_t first_seq, std::uint64_t epoch);
[[nodiscard]] Bytes epochs();
[[nodiscard]] Bytes epochs_end();
[[nodiscard]] Bytes catching_up();
[[nodiscard]] Bytes rollback_witness();
[[nodiscard]] Bytes validation_basis();
[[nodiscard]] Bytes digest_invalid();
[[nodiscard]] Bytes corruption_flag(std::string_view document);
[[nodiscard]] Bytes corruption_flags();
[[nodiscard]] Bytes corruption_flags_end();

// Returns true if backups include the row. Cursors, recovery state and local rows are excluded.
[[nodiscard]] bool is_backed_up(BytesView key);

// Returns the key without its first byte.
[[nodiscard]] inline BytesView tail_of(BytesView key) { return key.substr(1); }

// Extract the document key and the group name from the key of a document's row.
[[nodiscard]] std::string_view document_of(BytesView row);
[[nodiscard]] std::string_view group_of_row(BytesView row);

}  // namespace crdt::keyspace
