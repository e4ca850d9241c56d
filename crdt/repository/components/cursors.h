// Stored log positions: this store's in each peer's log, and each feature's in this store's log.
//
// A corrupt cursor reads as absent, because a cursor may claim too little but never too much.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>

#include "crdt/base/bytes.h"
#include "crdt/repository/log_row.h"
#include "crdt/repository/transaction.h"

namespace crdt {

[[nodiscard]] Cursor read_peer_cursor(Transaction& txn, BytesView peer);
[[nodiscard]] std::map<Bytes, Cursor> read_peer_cursors(Transaction& txn);
void write_peer_cursor(Transaction& txn, BytesView peer, const Cursor& cursor);
void erase_peer_cursors(Transaction& txn);

// Stores `basis`, which identifies the rules for validating peers' changes. If it replaces another
// basis, erases the peer cursors and returns true.
bool write_validation_basis(Transaction& txn, BytesView basis);

[[nodiscard]] std::optional<std::uint64_t> read_feature_cursor(Transaction& txn,
                                                               std::string_view feature);
void write_feature_cursor(Transaction& txn, std::string_view feature, std::uint64_t seq);

}  // namespace crdt
