// Exhaustive search over 3 replicas with up to 2 operations each, for every replicated type.
//
// The full space, with a fragment in flight on each of the six ordered pairs, has more than 10^9
// states. The test searches three symmetric subspaces, and prints whether each search was complete:
// 1. Any mix of operations, and no fragment in flight.
// 2. A fixed order of operation kinds, and one fragment in flight.
// 3. One operation per replica, and up to two fragments in flight.
// The two state limits keep each type under a minute.
#include <gtest/gtest.h>

#include <cstdio>

#include "tests/support/case_count.h"
#include "tests/support/crdt/small_scope.h"

namespace tests {
namespace {

const std::uint64_t kStatesMax = case_count(3'000, 1'200'000);
const std::uint64_t kFlightStatesMax = case_count(3'000, 400'000);

const Scope kScopes[] = {
    {.operations_each = 2, .in_turn = false, .flights = 0, .states_max = kStatesMax},
    {.operations_each = 2, .in_turn = true, .flights = 1, .states_max = kFlightStatesMax},
    {.operations_each = 1, .in_turn = false, .flights = 2, .states_max = kStatesMax},
};

class SmallScope : public testing::TestWithParam<const Subject*> {};

TEST_P(SmallScope, HoldsInEveryState) {
  const Subject& subject = *GetParam();
  for (const Scope& scope : kScopes) {
    SearchResult searched;
    ASSERT_NO_THROW(searched = search(subject, scope));
    std::printf(
        "%s: 3 replicas, %d operations each, %s, at most %d of 6 fragments in flight at once: "
        "%llu states, %s\n",
        subject.name, scope.operations_each,
        scope.in_turn ? "kind 0 before kind 1" : "2 kinds in every mix", scope.flights,
        static_cast<unsigned long long>(searched.states),
        searched.complete ? "complete" : "cut at this count");
    EXPECT_GT(searched.states, 500u);
    EXPECT_TRUE(searched.complete || searched.states >= scope.states_max) << "it ended early";
  }
}

INSTANTIATE_TEST_SUITE_P(EveryType, SmallScope,
                         testing::Values(&kDocumentSubject, &kMvRegisterSubject,
                                         &kAddWinsSetSubject, &kRemoveWinsSetSubject,
                                         &kCounterSubject, &kIdempotencySubject, &kEntitySubject),
                         [](const auto& info) { return std::string(info.param->name); });

}  // namespace
}  // namespace tests
