#include "crdt/document/version_vector.h"

#include <gtest/gtest.h>

#include "tests/support/case_count.h"
#include "tests/support/property.h"

namespace tests {
namespace {

using crdt::Dot;
using crdt::ReplicaId;
using crdt::VersionVector;

constexpr ReplicaId kEpochA{1};
constexpr ReplicaId kEpochB{2};
constexpr ReplicaId kEpochC{3};

// The ranges are small, so that vectors are often comparable.
VersionVector any_vector() {
  VersionVector vector;
  for (std::uint64_t id = 1; id <= 5; ++id) {
    vector.advance(ReplicaId{id}, static_cast<std::uint64_t>(*rc::gen::inRange(0, 4)));
  }
  return vector;
}

VersionVector joined(VersionVector a, const VersionVector& b) {
  a.join(b);
  return a;
}

TEST(VersionVector, CoversADotOnlyUpToItsCounter) {
  const VersionVector vector{{kEpochB, 2}};
  EXPECT_TRUE(vector.covers(Dot{kEpochB, 2}));
  EXPECT_FALSE(vector.covers(Dot{kEpochB, 3}));
  EXPECT_FALSE(vector.covers(Dot{kEpochA, 1}));
  EXPECT_EQ(vector.of(kEpochC), 0u);
}

TEST(VersionVector, HoldsNoZeroAndSortsItsEntries) {
  const VersionVector vector{{kEpochC, 1}, {kEpochB, 0}, {kEpochA, 4}};
  EXPECT_EQ(vector.entries(), (std::vector<VersionVector::Entry>{{kEpochA, 4}, {kEpochC, 1}}));
}

TEST(VersionVector, JoinReportsWhetherAnEntryGrew) {
  VersionVector vector{{kEpochA, 2}};
  EXPECT_FALSE(vector.join({{kEpochA, 1}}));
  EXPECT_TRUE(vector.join({{kEpochA, 1}, {kEpochB, 1}}));
  EXPECT_EQ(vector, (VersionVector{{kEpochA, 2}, {kEpochB, 1}}));
}

TEST(VersionVectorDeathTest, NeverShrinks) {
  VersionVector vector{{kEpochA, 2}};
  EXPECT_DEATH(vector.advance(kEpochA, 1), "CHECK");
}

TEST(VersionVectorLaw, JoinIsTheLeastUpperBound) {
  EXPECT_EQ(counterexample(kShrinkingCases,
                           [] {
                             const VersionVector a = any_vector();
                             const VersionVector b = any_vector();
                             const VersionVector c = any_vector();
                             const VersionVector ab = joined(a, b);
                             RC_ASSERT(ab == joined(b, a));
                             RC_ASSERT(joined(ab, c) == joined(a, joined(b, c)));
                             RC_ASSERT(joined(a, a) == a);
                             RC_ASSERT(ab.covers(a) && ab.covers(b));
                             RC_ASSERT(!c.covers(a) || !c.covers(b) || c.covers(ab));
                           }),
            "");
}

TEST(VersionVectorLaw, AheadOfReturnsExactlyTheEntriesThatAJoinRaises) {
  EXPECT_EQ(counterexample(kShrinkingCases,
                           [] {
                             const VersionVector a = any_vector();
                             const VersionVector base = any_vector();
                             const VersionVector ahead = a.ahead_of(base);
                             RC_ASSERT(joined(base, ahead) == joined(base, a));
                             RC_ASSERT(ahead.empty() == base.covers(a));
                             for (const auto& [replica, counter] : ahead.entries()) {
                               RC_ASSERT(counter == a.of(replica) && counter > base.of(replica));
                             }
                           }),
            "");
}

}  // namespace
}  // namespace tests
