// An exhaustive search of all executions of 3 replicas with 2 operations each, up to a bound on
// fragments in flight.
//
// A state consists of three documents, the deltas created so far, and the fragments in flight (at
// most one per ordered pair). From each state, the search tries every operation, every delivery of
// a delta, and every sending or arrival of a fragment. A delta may be delivered any number of
// times, or never. A delivery that changes nothing is checked at once and creates no new state, so
// repeated deliveries do not enlarge the search. States that differ only by a permutation of the
// replicas count as one.
//
// A search visits at most Scope::states_max states.
#pragma once

#include <cstdint>
#include <string>

#include "tests/support/crdt/crdt_subjects.h"

namespace tests {

struct Scope {
  int operations_each = 2;
  bool in_turn = false;  // Each replica's first operation is of kind 0 and its second of kind 1.
  // Limit on fragments in flight in the whole cluster. 6 allows every ordered pair.
  int flights = 1;
  std::uint64_t states_max = 1;
};

struct SearchResult {
  std::uint64_t states = 0;
  bool complete = false;  // False if the search stopped at states_max.
};

// Throws LawViolation, with the steps that led to it, if a check fails.
[[nodiscard]] SearchResult search(const Subject& subject, const Scope& scope);

}  // namespace tests
