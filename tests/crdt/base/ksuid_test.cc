#include <gtest/gtest.h>

#include <limits>

#include "crdt/base/ksuid.h"
#include "tests/support/case_count.h"
#include "tests/support/crdt/choices.h"

namespace tests {
namespace {

using crdt::Ksuid;
using crdt::WallTime;
using std::chrono::microseconds;
using std::chrono::seconds;

constexpr std::uint64_t kAllOnes = std::numeric_limits<std::uint64_t>::max();
constexpr Ksuid kGreatest{std::numeric_limits<std::uint32_t>::max(), {kAllOnes, kAllOnes}};

// The example from the README of segmentio/ksuid.
TEST(Ksuid, ReadsThePublishedExample) {
  const crdt::Bytes bytes = crdt::from_hex("0669f7efb5a1cd34b5f99d1154fb6853345c9735");
  const Ksuid id = crdt::ksuid_from_bytes(bytes).value();
  EXPECT_EQ(crdt::to_bytes(id), bytes);
  EXPECT_EQ(id.seconds, 107'608'047u);
}

TEST(Ksuid, RejectsInvalidInput) { EXPECT_FALSE(crdt::ksuid_from_bytes(crdt::Bytes(19, 'x'))); }

TEST(Ksuid, ClampsTimesToItsRange) {
  EXPECT_EQ(crdt::ksuid_at(WallTime{}, {}).seconds, 0u);
  EXPECT_EQ(crdt::ksuid_at(WallTime(seconds(9'000'000'000)), {}).seconds, kGreatest.seconds);
  const Ksuid id = crdt::ksuid_at(WallTime(microseconds(1'400'000'005'999'999)), {1, 2});
  EXPECT_EQ(id, (Ksuid{5, {1, 2}}));
  EXPECT_EQ(crdt::time_of(id), WallTime(seconds(1'400'000'005)));
}

TEST(KsuidLaw, BytesRoundTripAndPreserveOrder) {
  Ksuid last;
  for (std::uint64_t seed = 0; seed < kLawCases; ++seed) {
    SeededChoices choices(seed);
    const Ksuid id{static_cast<std::uint32_t>(choices.below(std::uint64_t{1} << 32)),
                   {choices.below(kAllOnes), choices.below(kAllOnes)}};
    ASSERT_EQ(crdt::ksuid_from_bytes(crdt::to_bytes(id)).value(), id);
    ASSERT_EQ(id < last, crdt::to_bytes(id) < crdt::to_bytes(last));
    last = id;
  }
}

}  // namespace
}  // namespace tests
