#include "crdt/repository/cursor_table.h"

#include <algorithm>

#include "crdt/repository/components/cursors.h"
#include "crdt/repository/components/repository_state.h"

namespace crdt {

Cursor CursorTable::peer(BytesView key) const { return read_peer_cursor(*state_.txn, key); }

std::map<Bytes, Cursor> CursorTable::peers() const { return read_peer_cursors(*state_.txn); }

void CursorTable::set_peer(BytesView key, const Cursor& cursor) {
  write_peer_cursor(*state_.txn, key, cursor);
}

bool CursorTable::set_validation_basis(BytesView basis) {
  return write_validation_basis(*state_.txn, basis);
}

std::optional<std::uint64_t> CursorTable::feature(std::string_view name) const {
  const std::optional<std::uint64_t> seq = read_feature_cursor(*state_.txn, name);
  return seq ? std::optional(std::min(*seq, state_.log.head())) : std::nullopt;
}

void CursorTable::set_feature(std::string_view name, std::uint64_t seq) {
  write_feature_cursor(*state_.txn, name, seq);
}

}  // namespace crdt
