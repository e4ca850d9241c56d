// The stored cursors of a Repository: its position in each peer's log, and each feature's position
// in its own log. A corrupt cursor reads as absent, so its reader starts again from the beginning.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>

#include "crdt/base/bytes.h"
#include "crdt/repository/log_row.h"

namespace crdt {

struct RepositoryState;

class CursorTable {
 public:
  explicit CursorTable(RepositoryState& state) : state_(state) {}
  CursorTable(const CursorTable&) = delete;
  CursorTable& operator=(const CursorTable&) = delete;

  // Peers are identified by their public keys. An absent cursor is zero.
  [[nodiscard]] Cursor peer(BytesView key) const;
  [[nodiscard]] std::map<Bytes, Cursor> peers() const;
  void set_peer(BytesView key, const Cursor& cursor);
  // Stores `basis`, which identifies the rules for validating peers' changes. If it has changed,
  // erases the peer cursors, so that rejected changes are offered again, and returns true.
  bool set_validation_basis(BytesView basis);

  // Returns the last log row that the feature has processed, limited to the head of the log.
  [[nodiscard]] std::optional<std::uint64_t> feature(std::string_view name) const;
  void set_feature(std::string_view name, std::uint64_t seq);

 private:
  RepositoryState& state_;
};

}  // namespace crdt
