// Rotations of the operator key for tests. A key is named by the byte of its seed.
#pragma once

#include "gossip/roster/roster.h"
#include "tests/support/gossip/roster_entries.h"

namespace tests {

inline constexpr std::uint8_t kFirstOperator = 200;  // The key of Admissions.

// Keeps what `roster` has.
inline crdt::Record rotation_in(const gossip::Roster& roster, std::uint8_t from, std::uint8_t to) {
  const std::size_t generation = roster.keys().generation_of(verify_key_of(seed(from))) + 1;
  return to_record(
      kCluster, gossip::sign_rotation(kCluster, generation, {seed(from)}, {verify_key_of(seed(to))},
                                      roster.records_to_keep())
                    .value());
}

inline crdt::Record entry_by(std::uint8_t key, const gossip::Member& about) {
  return to_record(kCluster, Admissions{seed(key)}.by_operator(about));
}

}  // namespace tests
