// Finds the changes after a peer's cursor that the peer certainly lacks, so that they can be sent
// without an offer and a request.
//
// The peer has everything that this store had at the cursor. If only epochs of this store have
// written a document since then, their log rows record the previous counters
// (crdt/repository/log_row.h). These give the version vector that the peer would send in its
// request. Other peers' writes may have reached it by another route, so they are left to offers.
#pragma once

#include <cstdint>
#include <set>

#include "crdt/repository/read_view.h"
#include "gossip/protocol/message.h"

namespace gossip {

struct Missed {
  // Read in a few milliseconds. A peer that missed more rows gets offers instead.
  static constexpr std::size_t kRowsMax = 1'024;

  Want want;
  std::set<std::uint64_t> rows;  // The rows that `want` covers completely.
};

// `cursor` is the peer's position in the local log. Rows from its epoch `receiver` are skipped.
[[nodiscard]] Missed missed_since(crdt::ReadView& repository, std::uint64_t cursor,
                                  crdt::ReplicaId receiver);

}  // namespace gossip
