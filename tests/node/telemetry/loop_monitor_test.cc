// The histogram of the event loop's turns, and the log line about a slow one.
#include "node/telemetry/loop_monitor.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace {

TEST(LoopMonitor, CountsEveryTurnAndNamesTheCauseOfASlowOne) {
  node::HttpRequest request;
  request.method = "POST";
  request.target = "/api/v1/alerts/generic?token=secret";
  node::LoopMonitor monitor;
  crdt::Instant now;
  const auto turn = [&](int request_ms, int background_ms, int commit_ms) {
    monitor.begin_turn(now);
    monitor.end_step(now += std::chrono::milliseconds(request_ms), request);
    monitor.end_step(now += std::chrono::milliseconds(background_ms), node::BatchEnd{});
    return monitor.end_turn(now += std::chrono::milliseconds(commit_ms)).value_or("");
  };
  EXPECT_EQ(turn(1, 1, 1), "");
  EXPECT_EQ(turn(300, 20, 5),
            "the event loop was busy for 325 ms: 300 ms for POST /api/v1/alerts/generic");
  EXPECT_EQ(turn(300, 20, 5), "") << "it has just logged one";
  EXPECT_THAT(turn(20, 700, 5), testing::EndsWith("background work"));
  EXPECT_THAT(turn(20, 1, 11'000), testing::HasSubstr("disk"));
  EXPECT_THAT(monitor.to_prometheus(), testing::HasSubstr("_bucket{le=\"0.5\"} 3\n"));
}

}  // namespace
