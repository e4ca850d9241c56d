// Range reads on an LMDB cursor, which skip the store's metadata. The functions return LMDB's
// result code. Both 0 and MDB_NOTFOUND mean success.
#pragma once

#include <lmdb.h>

#include <functional>
#include <optional>

#include "crdt/base/bytes.h"

namespace node {

inline constexpr crdt::BytesView kFirstRowKey("\1", 1);  // The first key after the metadata keys.

[[nodiscard]] inline MDB_val to_val(crdt::BytesView bytes) {
  return {bytes.size(), const_cast<char*>(bytes.data())};
}

[[nodiscard]] inline crdt::BytesView to_view(const MDB_val& value) {
  return {static_cast<const char*>(value.mv_data), value.mv_size};
}

// Visits the rows with keys in [from, to) in order, until `visit` returns false. An empty `to`
// means no upper bound.
[[nodiscard]] int scan_rows(MDB_cursor* cursor, crdt::BytesView from, crdt::BytesView to,
                            const std::function<bool(crdt::BytesView, crdt::BytesView)>& visit);

// Sets `found` to the greatest key in [from, to), if there is one.
[[nodiscard]] int find_last_key(MDB_cursor* cursor, crdt::BytesView from, crdt::BytesView to,
                                std::optional<crdt::Bytes>& found);

}  // namespace node
