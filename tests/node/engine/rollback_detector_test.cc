#include "node/engine/rollback_detector.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <optional>
#include <string>

namespace {

using testing::HasSubstr;
using testing::Optional;
using namespace std::chrono_literals;

class RollbackDetectorTest : public testing::Test {
 protected:
  void pass(std::chrono::milliseconds time) {
    now.steady += time;
    now.wall += time;
  }

  // Waits for a deadline in 800 ms and wakes `late` after it.
  std::optional<std::string> wake(std::chrono::milliseconds late) {
    detector.end_batch(now, now.steady + 800ms);
    pass(800ms + late);
    return detector.begin_batch(now);
  }

  std::optional<std::string> request(std::chrono::seconds lead) {
    return detector.check_slack_time(now, now.wall + lead);
  }

  crdt::Now now{crdt::Instant(100s), crdt::WallTime(1790000000s)};
  node::RollbackDetector detector{now};
};

TEST_F(RollbackDetectorTest, IgnoresWaitingAndSchedulingDelays) {
  EXPECT_FALSE(wake(-700ms));
  EXPECT_FALSE(wake(499ms));
  detector.end_batch(now, std::nullopt);
  pass(24h);
  EXPECT_FALSE(detector.begin_batch(now));
}

TEST_F(RollbackDetectorTest, ReportsEveryLongGapOnce) {
  for (int i = 0; i < 3; ++i) {
    EXPECT_THAT(wake(3s), Optional(HasSubstr("did not run for 3000 ms")));
    EXPECT_FALSE(wake(0s));
  }
}

TEST_F(RollbackDetectorTest, ReportsOneShortGapPerHour) {
  int reports = 0;
  for (int i = 0; i < 3 * 1'800; ++i) reports += wake(1'200ms) ? 1 : 0;
  EXPECT_EQ(reports, 3);
  EXPECT_TRUE(wake(3s));
}

TEST_F(RollbackDetectorTest, ToleratesASlowCommitButNotALongGapInABatch) {
  pass(2'999ms);
  detector.end_batch(now, now.steady - 2s);  // The deadline passed during the commit.
  EXPECT_FALSE(detector.begin_batch(now));
  pass(3s);
  EXPECT_TRUE(wake(0s));
}

TEST_F(RollbackDetectorTest, ADiskThatStaysSlowStartsOneEpochAnHour) {
  pass(4s);
  EXPECT_THAT(wake(0s), Optional(HasSubstr("disk sync took 4000 ms")));
  for (int batch = 0; batch < 100; ++batch) {
    pass(29s);
    EXPECT_FALSE(wake(0s));
  }
  pass(30s);
  EXPECT_TRUE(wake(0s));
}

TEST_F(RollbackDetectorTest, ReportsAStepOfTheWallClockDuringAWaitOrABatch) {
  detector.end_batch(now, std::nullopt);
  now.wall += 1min;
  EXPECT_THAT(detector.begin_batch(now), Optional(HasSubstr("jumped by 60000 ms")));
  now.wall -= 1min;
  EXPECT_THAT(wake(0s), Optional(HasSubstr("jumped by -60000 ms")));
  now.wall += 499ms;
  EXPECT_FALSE(wake(0s));
}

TEST_F(RollbackDetectorTest, ReportsOnlyASuddenLeadOfSlacksClock) {
  for (const auto lead : {-200s, 0s, 1s, 2s, 3s}) EXPECT_FALSE(request(lead));
  EXPECT_THAT(request(30s), Optional(HasSubstr("gained 27000 ms")));
  for (const auto lead : {30s, -5s, 31s}) EXPECT_FALSE(request(lead));
  EXPECT_TRUE(request(33s));
}

TEST_F(RollbackDetectorTest, ResetsSlacksLeadOnceTheClockIsCorrected) {
  ASSERT_TRUE(request(30s));
  now.wall += 30s;
  ASSERT_TRUE(wake(0s));
  EXPECT_TRUE(request(10s));

  pass(10min);  // This time NTP slews the clock.
  EXPECT_FALSE(request(0s));
  EXPECT_TRUE(request(5s));
}

TEST_F(RollbackDetectorTest, RepeatedKernelEntropyGivesAnotherSeedAtAnotherTime) {
  const crdt::Rng::Seed seed = node::mix_with_clocks({1}, now);
  EXPECT_NE(seed, node::mix_with_clocks({2}, now));
  EXPECT_NE(seed, node::mix_with_clocks({1}, {now.steady + 1us, now.wall}));
  EXPECT_NE(seed, node::mix_with_clocks({1}, {now.steady, now.wall + 1us}));
}

}  // namespace
