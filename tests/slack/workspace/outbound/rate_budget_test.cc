#include "slack/workspace/outbound/rate_budget.h"

#include <gtest/gtest.h>

#include "slack/workspace/outbound/web_api.h"

namespace slack {
namespace {

using crdt::Instant;
using namespace std::chrono_literals;

// How many calls of `method` are made within `time` by somebody who always wants to, each in
// another channel.
int calls_within(RateBudget& budget, std::string_view method, std::chrono::seconds time) {
  int calls = 0;
  for (Instant now{}; now < Instant(time); ++calls) {
    const std::string channel = "C" + std::to_string(calls);
    now = budget.next(now, "T1", method, channel);
    budget.spend(now, "T1", method, channel);
  }
  return calls;
}

TEST(RateBudget, StaysATenthBelowWhatSlackGrantsAMinuteAndAllowsABurst) {
  RateBudget budget;
  EXPECT_NEAR(calls_within(budget, kUpdateMessage, 600s), 450, RateBudget::kBurst + 1);
  RateBudget other;
  EXPECT_NEAR(calls_within(other, kAddPin, 600s), 180, RateBudget::kBurst + 1);
}

TEST(RateBudget, ASideThatSeesAThirdOfThePeersTakesAThird) {
  RateBudget budget;
  budget.share(1, 3);
  EXPECT_NEAR(calls_within(budget, kUpdateMessage, 600s), 150, RateBudget::kBurst + 1);
}

TEST(RateBudget, AForfeitedBurstLeavesOneCallAndReturnsWithTime) {
  const auto burst_at = [](Instant now) {
    RateBudget budget;
    budget.forfeit_bursts(Instant(10s));
    int calls = 0;
    for (; budget.next(now, "T1", kUpdateMessage, "") == now; ++calls) {
      budget.spend(now, "T1", kUpdateMessage, "");
    }
    return calls;
  };
  EXPECT_EQ(burst_at(Instant(10s)), 1);
  EXPECT_EQ(burst_at(Instant(13s)), 3);
  EXPECT_EQ(burst_at(Instant(16s)), RateBudget::kBurst);
}

TEST(RateBudget, AfterARefusalCallsResumeWithoutABurst) {
  RateBudget budget;
  budget.refused("T1", kChannelInfo, Instant(2s));
  EXPECT_EQ(budget.next(Instant(), "T1", kChannelInfo, ""), Instant(2s));
  budget.spend(Instant(2s), "T1", kChannelInfo, "");
  EXPECT_GT(budget.next(Instant(2s), "T1", kChannelInfo, ""), Instant(3s));
}

TEST(RateBudget, ARefusalHoldsBothNamesOfTheDefaultWorkspace) {
  RateBudget budget;
  budget.refused("", kTestAuth, Instant(7s));
  EXPECT_EQ(budget.next(Instant(), "default", kTestAuth, ""), Instant(7s));
}

TEST(RateBudget, SaysOneThingASecondInAChannel) {
  RateBudget budget;
  budget.spend(Instant(10s), "T1", kPostMessage, "C1");
  EXPECT_EQ(budget.next(Instant(10s), "T1", kUpdateMessage, "C1"), Instant(11s));
  EXPECT_EQ(budget.next(Instant(10s), "T1", kUpdateMessage, "C2"), Instant(10s));
}

TEST(RateBudget, WaitsAsLongAsSlackAsksAndOnlyWithThatMethodThere) {
  RateBudget budget;
  budget.hold("T1", kUpdateMessage, Instant(40s));
  EXPECT_EQ(budget.next(Instant(10s), "T1", kUpdateMessage, "C1"), Instant(40s));
  EXPECT_EQ(budget.next(Instant(10s), "T1", kPostMessage, "C1"), Instant(10s));
  EXPECT_EQ(budget.next(Instant(10s), "T2", kUpdateMessage, "C1"), Instant(10s));
  budget.hold("T1", "", Instant(50s));
  EXPECT_EQ(budget.next(Instant(10s), "T1", kPostMessage, "C1"), Instant(50s));
}

}  // namespace
}  // namespace slack
