// Vouched: whether a cursor is worth what it says: "I cover everything that your store held when
// its log stood there".
//
// Nobody asks again for what a cursor vouches for, and where its peer is gone for good, nobody can.
// So one that claims too much is found here before two peers have to differ for it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "gossip/crypto/noise_keys.h"
#include "node/core/store.h"

namespace simulation {

// Which of another store's rows below a cursor are looked at.
struct CheckedRows {
  std::uint64_t newest = UINT64_MAX;  // So many, where none was seen.
  // Those behind this one, where it is not 0; then it is the last one that was looked at. What the
  // holder had of a row it keeps while both processes go on: a later row names what changed again.
  std::uint64_t seen = 0;
};

// What `holder` claims to cover of `other`, whose key is `key`, and does not hold: a document or a
// record that a row below its cursor names. Nothing where all is there, or either is damaged.
// REQUIRES no open transactions, and two stores.
[[nodiscard]] std::optional<std::string> missing_below_cursor(node::Store& holder,
                                                              node::Store& other,
                                                              const gossip::PublicKey& key,
                                                              CheckedRows& rows);

}  // namespace simulation
