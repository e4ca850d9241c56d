#include "gossip/link/log_throttle.h"

#include <gtest/gtest.h>

namespace {

using crdt::Instant;
using gossip::LogThrottle;

TEST(LogThrottle, LogsALineAtOnceAndThenRarelyWithARepeatCount) {
  LogThrottle throttle;
  Instant now{};
  EXPECT_EQ(throttle.due(now, "a"), 1U);
  EXPECT_EQ(throttle.due(now, "b"), 1U);
  for (int i = 0; i < 9; ++i) EXPECT_EQ(throttle.due(now += std::chrono::seconds(1), "a"), 0U);
  now += LogThrottle::kQuiet;
  EXPECT_EQ(throttle.due(now, "a"), 10U);
  EXPECT_EQ(throttle.due(now, "a"), 0U);
  EXPECT_EQ(throttle.due(now, "b"), 1U);
}

TEST(LogThrottle, EvictsTheOldestLineWhenFull) {
  LogThrottle throttle;
  Instant now{};
  for (std::size_t i = 0; i <= LogThrottle::kLinesMax; ++i) {
    EXPECT_EQ(throttle.due(now += std::chrono::seconds(1), std::to_string(i)), 1U);
  }
  EXPECT_EQ(throttle.due(now, std::to_string(LogThrottle::kLinesMax)), 0U);
  EXPECT_EQ(throttle.due(now, "0"), 1U);
}

}  // namespace
