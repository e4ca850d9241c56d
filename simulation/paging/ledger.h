// Records the requests of the paging workload, and says what the healed cluster must hold.
//
// 1. An accepted group has all of its alerts firing.
// 2. A key fires if its last accepted event was a trigger, and not if it was a resolution. It is
//    undecided if an opposite event was still under way, or if the peer had not seen that event and
//    the clocks may have dated it later.
// 3. An accepted window is stored. It has its full length unless someone asked to end it, and it
//    ends no later than an accepted request to end it.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "simulation/paging/clocks.h"
#include "simulation/paging/view.h"

namespace simulation {

// One try of a step, at one peer.
struct PagingAttempt {
  PagingStep step;
  Time sent{};
  Time done{};  // It cannot take effect later.
  bool accepted = false;
  ClockRange clock{};    // The peer's clock, from `sent` to `done`.
  std::string window{};  // Its id, if the step concerns one.
  // The key's version vector on that peer, at `sent` and at `done`. Absent if the store was
  // unreadable.
  std::optional<crdt::VersionVector> before{};
  std::optional<crdt::VersionVector> after{};
};

// Returns how many alerts of each group and key must be firing: none, or at least that many.
// Undecided keys have no value.
[[nodiscard]] std::map<std::string, std::optional<std::size_t>> expected_firing(
    const std::vector<PagingAttempt>& attempts);

[[nodiscard]] std::optional<Failure> check_windows(const std::vector<PagingAttempt>& attempts,
                                                   const PagingView& view, Coverage& coverage);

}  // namespace simulation
