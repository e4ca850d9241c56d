// Checks a cursor's guarantee: its holder has everything that the other store held when that
// store's log was at the cursor's position.
//
// Covered data is never requested again, and cannot be if the other peer is gone. This check finds
// a cursor that claims too much even if the stores do not end up different.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "gossip/crypto/noise_keys.h"
#include "node/core/store.h"

namespace simulation {

// Selects the log rows below a cursor that are checked.
struct CheckedRows {
  std::uint64_t newest = UINT64_MAX;  // How many rows to check while `seen` is 0.
  // The last row checked so far. The next check starts after it. That is safe while both processes
  // keep running: the holder keeps what it has, and a later row names any further change.
  std::uint64_t seen = 0;
};

// Names a document or record of `other` that `holder` lacks although its cursor covers it. `key` is
// the public key of `other`. Returns nothing if all is there or either store is corrupted. REQUIRES
// two distinct stores without open transactions.
[[nodiscard]] std::optional<std::string> missing_below_cursor(node::Store& holder,
                                                              node::Store& other,
                                                              const gossip::PublicKey& key,
                                                              CheckedRows& rows);

}  // namespace simulation
