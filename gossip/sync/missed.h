// Missed: what a peer lacks for certain of this store's log behind its cursor, so that it need not
// be asked.
//
// Shape    it covers all that was held when the log stood at the cursor. Where only runs of this
//          store have written a document since, their rows say behind which of their dots
//          (crdt/repository/log_row.h), and that is the context which the peer would ask with. What
//          others wrote it may have heard of elsewhere: offers name that.
// Size     kRowsMax rows: whoever missed more asks for it.
#pragma once

#include <cstdint>
#include <set>

#include "crdt/repository/repository.h"
#include "gossip/protocol/message.h"

namespace gossip {

struct Missed {
  static constexpr std::size_t kRowsMax = 1'024;  // Read in some milliseconds.

  Want want;
  std::set<std::uint64_t> rows;  // That name nothing else.
};

// `cursor`: as far as the peer covers the log. `receiver`: its run, which holds what it brought.
[[nodiscard]] Missed missed_since(crdt::Repository& repository, std::uint64_t cursor,
                                  crdt::ReplicaId receiver);

}  // namespace gossip
