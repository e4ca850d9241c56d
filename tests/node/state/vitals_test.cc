#include "node/state/vitals.h"

#include <gtest/gtest.h>

namespace {

using namespace std::chrono_literals;
using crdt::Instant;
using crdt::Now;
using crdt::WallTime;

Now at(std::chrono::milliseconds steady, std::chrono::milliseconds wall) {
  return {Instant(steady), WallTime(wall)};
}

TEST(SlackClock, NeedsATimestampAndUsesTheLeastDelayedOne) {
  node::SlackClock clock;
  EXPECT_FALSE(clock.ahead(at(0s, 100s)));
  clock.observe(at(1s, 101s), WallTime(97s));  // Three seconds in transit.
  clock.observe(at(2s, 102s), WallTime(101s));
  EXPECT_EQ(clock.ahead(at(3s, 103s)), 1s);
}

TEST(SlackClock, ACorrectedClockIsAcceptedAtOnce) {
  node::SlackClock clock;
  clock.observe(at(1s, 191s), WallTime(101s));
  EXPECT_EQ(clock.ahead(at(2s, 192s)), 90s);
  EXPECT_EQ(clock.ahead(at(3s, 103s)), 0s);
  EXPECT_EQ(clock.ahead(at(3s, 63s)), -40s);
}

TEST(SlackClock, AReplayedRequestLosesToAFreshOneAndExpires) {
  node::SlackClock clock;
  clock.observe(at(1s, 9000s), WallTime(1000s));
  EXPECT_EQ(clock.ahead(at(1s, 9000s)), 8000s);
  clock.observe(at(2s, 9001s), WallTime(9001s));
  EXPECT_EQ(clock.ahead(at(2s, 9001s)), 0s);
  EXPECT_FALSE(clock.ahead(at(11min, 9700s)));
}

// One late retry must not take a newly started peer out of the balancer for ten minutes.
TEST(SlackClock, ReportsNoSkewForOneLateRequestHoweverOftenItRepeats) {
  node::SlackClock clock;
  for (int i = 0; i < 5; ++i) clock.observe(at(1s, 1000s), WallTime(900s));
  EXPECT_FALSE(clock.is_off(at(1s, 1000s), 60s));
  clock.observe(at(2s, 1001s), WallTime(901s));
  clock.observe(at(3s, 1002s), WallTime(902s));
  EXPECT_TRUE(clock.is_off(at(3s, 1002s), 60s));
  EXPECT_FALSE(clock.is_off(at(64s, 1063s), 60s)) << "nobody would be sent here to prove it";
}

TEST(SlackClock, ReportsNoSkewForRequestsWithDifferentDelays) {
  node::SlackClock clock;
  clock.observe(at(1s, 9000s), WallTime(8880s));
  clock.observe(at(2s, 9001s), WallTime(8461s));
  clock.observe(at(3s, 9002s), WallTime(6602s));
  EXPECT_FALSE(clock.is_off(at(3s, 9002s), 60s));
}

// Anyone with the signing secret can send a command from a machine whose clock is fast.
TEST(SlackClock, TrustsTheMajorityOverOneTimestampThatIsAhead) {
  node::SlackClock clock;
  clock.observe(at(1s, 1000s), WallTime(4600s));
  EXPECT_FALSE(clock.is_off(at(1s, 1000s), 60s));
  clock.observe(at(2s, 1001s), WallTime(1001s));
  clock.observe(at(9s, 1008s), WallTime(1007s));
  EXPECT_EQ(clock.ahead(at(9s, 1008s)), 0s);
}

TEST(SlackClock, ReportsSkewWhenRequestsComeFromTheFuture) {
  node::SlackClock clock;
  for (const auto i : {1s, 2s, 3s}) clock.observe(at(i, 1000s + i), WallTime(1100s + i));
  EXPECT_TRUE(clock.is_off(at(3s, 1003s), 60s));
  EXPECT_TRUE(clock.is_off(at(5min, 1300s), 60s));
}

// As after a suspend, during which the steady clock stops.
TEST(SlackClock, TrustsNewerTimestampsOnceTheyAreTheMajority) {
  node::SlackClock clock;
  for (const auto i : {1s, 2s, 3s, 4s, 5s, 6s, 7s, 8s}) clock.observe(at(i, i), WallTime(i));
  for (const auto i : {9s, 10s, 11s, 12s, 13s}) clock.observe(at(i, 1h + i), WallTime(1h + i));
  EXPECT_EQ(clock.ahead(at(13s, 1h + 13s)), 0s);
}

TEST(LogHistory, ReportsTheAgeOfARow) {
  node::LogHistory log;
  log.observe(Instant(10s), 5);
  log.observe(Instant(30s), 8);
  EXPECT_EQ(log.age_of_row_after(4, Instant(40s)), 30s);
  EXPECT_EQ(log.age_of_row_after(5, Instant(40s)), 10s);
  EXPECT_EQ(log.age_of_row_after(8, Instant(40s)), 0s);
}

TEST(LogHistory, StaysBoundedAndKeepsItsOldestEntry) {
  node::LogHistory log;
  for (int second = 0; second < 100'000; ++second) {
    log.observe(Instant(std::chrono::seconds(second)), static_cast<std::uint64_t>(second) + 1);
  }
  EXPECT_EQ(log.age_of_row_after(0, Instant(100'000s)), 100'000s);
  const auto recent = log.age_of_row_after(99'990, Instant(100'000s));
  EXPECT_GE(recent, 10s);
  EXPECT_LT(recent, 1'000s);
}

}  // namespace
