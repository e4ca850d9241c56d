// Case counts for randomized and exhaustive tests. They are small by default; `./run test --full`
// sets MUSTER_TEST_FULL to select the full counts.
#pragma once

#include <cstdint>
#include <cstdlib>

namespace tests {

inline const bool kFullCounts = std::getenv("MUSTER_TEST_FULL") != nullptr;

// Returns `full` in a full run and `quick` otherwise.
template <class Count>
Count case_count(Count quick, Count full) {
  return kFullCounts ? full : quick;
}

// Cases per algebraic law. The full count is what riak_dt runs for each of its types.
inline const std::uint64_t kLawCases = case_count(1'000, 100'000);

// Cases per RapidCheck property. Generators that can shrink make each case more expensive.
inline const int kShrinkingCases = case_count(200, 5'000);

}  // namespace tests
