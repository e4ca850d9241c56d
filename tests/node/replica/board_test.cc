#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "tests/node/replica/workspace.h"

namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;
using testing::Not;
using testing::SizeIs;
using tests::Workspace;

TEST(BoardKeeper, PostsOneBoardPinsItAndKeepsItUpToDate) {
  Workspace work(3);
  work.cluster.type(0, "add disk full on db-3 !red");
  work.cluster.pass(5s);
  ASSERT_THAT(work.board(), SizeIs(1));
  EXPECT_TRUE(work.board()[0].pinned);
  EXPECT_THAT(work.board()[0].blocks, HasSubstr("disk full on db-3"));
  EXPECT_THAT(work.board()[0].blocks, HasSubstr("3 of 3 peers"));
  work.cluster.type(1, "1 !yellow");
  work.cluster.pass(5s);
  ASSERT_THAT(work.board(), SizeIs(1));
  EXPECT_THAT(work.board()[0].blocks, HasSubstr("!yellow"));
  EXPECT_EQ(work.count("chat.postMessage"), 1u);
}

TEST(BoardKeeper, PostsABoardAfterAChangeByAUserWithALongId) {
  Workspace work(1);
  work.cluster.type(0, "add one", "U0123456789ABCDEFG");
  work.cluster.pass(5s);
  EXPECT_THAT(work.board(), SizeIs(1));
}

TEST(BoardKeeper, CoalescesManyChangesIntoOneUpdate) {
  Workspace work(2);
  work.cluster.type(0, "add one");
  work.cluster.pass(5s);
  const std::size_t before = work.count("chat.update");
  for (int i = 0; i < 20; ++i) work.cluster.type(i % 2, "add task " + std::to_string(i));
  work.cluster.pass(5s);
  EXPECT_LE(work.count("chat.update"), before + 2);
  EXPECT_THAT(work.board()[0].blocks, HasSubstr("task 19"));
}

TEST(BoardKeeper, MakesNoCallWithoutAChange) {
  Workspace work(3);
  work.cluster.type(0, "add one");
  work.cluster.pass(5s);
  const std::size_t calls = work.called.size();
  work.cluster.type(1, "list");
  work.cluster.pass(60s);
  EXPECT_EQ(work.called.size(), calls);
}

TEST(BoardKeeper, FindsTheBoardAfterALostResponse) {
  Workspace work(2);
  work.fault = Workspace::Fault::kAnswerLost;
  work.cluster.type(0, "add one");
  work.cluster.pass(60s);
  ASSERT_THAT(work.board(), SizeIs(1));
  EXPECT_TRUE(work.board()[0].pinned);
  EXPECT_EQ(work.count("chat.postMessage"), 1u);
}

TEST(BoardKeeper, FindsTheBoardAfterALostResponseDespiteAWrongClock) {
  for (const std::chrono::hours ahead : {-1h, 1h}) {
    Workspace work(1);
    work.cluster.type(0, "add one");
    work.cluster.set_ahead(0, ahead);
    work.fault = Workspace::Fault::kAnswerLost;
    work.cluster.pass(60s);
    work.cluster.set_ahead(0, 0s);
    work.cluster.pass(60s);
    EXPECT_THAT(work.board(), SizeIs(1)) << ahead.count();
  }
}

TEST(BoardKeeper, FindsTheBoardOfAChangeWithAFutureTimestamp) {
  Workspace work(1);
  work.slack_behind = 120s;
  work.cluster.type(0, "add one");
  work.fault = Workspace::Fault::kAnswerLost;
  work.cluster.pass(60s);
  EXPECT_THAT(work.board(), SizeIs(1));
}

TEST(BoardKeeper, FindsTheBoardOfAChangeFromAPeerWithAFastClock) {
  Workspace work(2);
  work.cluster.type(0, "add of another", "U1", "C2");
  work.cluster.pass(5s);
  const std::size_t right = work.last_caller;
  work.cluster.set_ahead(right, -600s);
  work.slack_behind = 600s;
  work.cluster.pass(11min);  // Until the last Slack timestamp has expired.
  work.fault = Workspace::Fault::kAnswerLost;
  work.cluster.type(1 - right, "add one");
  work.cluster.pass(60s);
  EXPECT_THAT(work.board(), SizeIs(1));
}

TEST(BoardKeeper, PostsTheFirstBoardThoughItsClockIsDaysFast) {
  Workspace work(1);
  work.cluster.type(0, "add one");
  work.cluster.set_ahead(0, 48h);
  work.cluster.pass(5s);
  EXPECT_THAT(work.board(), SizeIs(1));
}

TEST(BoardKeeper, RepeatsAPostThatNeverArrived) {
  Workspace work(2);
  work.fault = Workspace::Fault::kCallLost;
  work.cluster.type(0, "add one");
  work.cluster.pass(60s);
  EXPECT_THAT(work.board(), SizeIs(1));
  EXPECT_EQ(work.count("chat.postMessage"), 2u);
}

// Slack may apply a call long after the caller has timed out.
TEST(BoardKeeper, ShowsTheLastChangeIfSlackAppliesAnUnansweredCallLate) {
  // A new status, and the original one.
  for (const std::string last : {"1 !yellow", "1 !assigned"}) {
    Workspace work(2);
    work.cluster.type(0, "add one");
    work.cluster.pass(5s);
    work.fault = Workspace::Fault::kAnswerLost;
    work.cluster.type(0, "1 !red");
    work.cluster.pass(2s);
    const std::string late = work.board()[0].blocks;
    ASSERT_THAT(late, HasSubstr("!red"));
    work.cluster.type(1, last);
    work.cluster.pass(20s);
    work.apply_late_update(late);
    work.fault = Workspace::Fault::kRateLimited;  // The correction must be retried.
    work.cluster.pass(60s);
    EXPECT_THAT(work.board()[0].blocks, Not(HasSubstr("!red"))) << last;
  }
}

TEST(BoardKeeper, WaitsAsLongAsSlackAsks) {
  Workspace work(1);
  work.fault = Workspace::Fault::kRateLimited;
  work.cluster.type(0, "add one");
  work.cluster.pass(9s);
  EXPECT_THAT(work.called, SizeIs(1));
  work.cluster.pass(5s);
  EXPECT_THAT(work.board(), SizeIs(1));
  // A rate-limited call had no effect, so no search is needed.
  EXPECT_EQ(work.count("conversations.history"), 0u);
}

TEST(BoardKeeper, LeavesOneBoardIfAnotherPeerPostsDuringARateLimit) {
  Workspace work(2);
  work.fault = Workspace::Fault::kRateLimited;
  work.retry_after = 100s;
  work.cluster.type(0, "add one");
  work.cluster.pass(3s);
  ASSERT_THAT(work.called, SizeIs(1));
  work.cluster.cut(0, 1);
  work.cluster.pass(80s);
  ASSERT_THAT(work.board(), SizeIs(1));  // The other peer's.
  work.fault = Workspace::Fault::kAnswerLost;
  work.cluster.pass(22s);
  ASSERT_THAT(work.board(), SizeIs(2));
  work.cluster.heal();
  work.cluster.pass(120s);
  EXPECT_THAT(work.board(), SizeIs(1));
}

// A peer loses power during the post, the pin or the update, which Slack may or may not have
// received.
TEST(BoardKeeper, LeavesOneBoardAfterACrashDuringAnyCall) {
  for (const bool arrives : {false, true}) {
    for (std::size_t calls = 0; calls < 3; ++calls) {
      SCOPED_TRACE(std::to_string(calls) + (arrives ? " calls, then one done" : " calls"));
      Workspace work(2, 7 + calls);
      work.answered_max = calls;
      work.arrives = arrives;
      work.cluster.type(0, "add one");
      work.cluster.pass(5s);
      if (!work.interrupted) work.cluster.type(1, "add two");
      work.cluster.pass(5s);
      ASSERT_TRUE(work.interrupted);
      for (const std::size_t node : {0u, 1u}) work.cluster.crash(node);
      work.answered_max = 1'000;
      for (const std::size_t node : {0u, 1u}) work.cluster.start(node);
      work.cluster.pass(120s);
      ASSERT_THAT(work.board(), SizeIs(1));
      EXPECT_TRUE(work.board()[0].pinned);
      EXPECT_THAT(work.board()[0].blocks, HasSubstr("2 of 2 peers"));
    }
  }
}

TEST(BoardKeeper, LeavesOneBoardIfBothSidesOfAPartitionPostedOne) {
  Workspace work(2);
  work.cluster.cut(0, 1);
  work.cluster.pass(10s);
  work.cluster.type(0, "add left");
  work.cluster.type(1, "add right");
  work.cluster.pass(40s);
  ASSERT_THAT(work.board(), SizeIs(2));
  EXPECT_THAT(work.board()[0].blocks, HasSubstr("This side of a split: 1 of 2 peers"));
  const std::string first = work.board()[0].ts;
  work.cluster.heal();
  work.cluster.pass(120s);
  ASSERT_THAT(work.board(), SizeIs(1));
  EXPECT_EQ(work.board()[0].ts, first);
  EXPECT_THAT(work.board()[0].blocks, HasSubstr("left"));
  EXPECT_THAT(work.board()[0].blocks, HasSubstr("right"));
  EXPECT_THAT(work.board()[0].blocks, HasSubstr("2 of 2 peers"));
}

TEST(BoardKeeper, RedrawsABoardThatOneSideOfAPartitionUpdated) {
  Workspace work(2);
  work.cluster.type(0, "add one");
  work.cluster.pass(5s);
  work.cluster.cut(0, 1);
  work.cluster.pass(10s);
  work.cluster.type(0, "add two");
  work.cluster.type(1, "add three", "U1", "C2");
  work.cluster.pass(40s);
  EXPECT_THAT(work.board()[0].blocks, HasSubstr("This side of a split"));
  work.cluster.heal();
  work.cluster.pass(60s);
  EXPECT_THAT(work.board()[0].blocks, Not(HasSubstr("This side of a split")));
  EXPECT_THAT(work.slack.messages("C2")[0].blocks, Not(HasSubstr("This side of a split")));
}

TEST(BoardKeeper, CallsOncePerChangeIfTheChannelIsArchived) {
  Workspace work(1);
  work.refusal = "is_archived";
  work.cluster.type(0, "add one");
  work.cluster.pass(300s);
  EXPECT_THAT(work.called, SizeIs(1));
  work.refusal.clear();
  work.cluster.type(0, "add two");
  work.cluster.pass(5s);
  EXPECT_THAT(work.board(), SizeIs(1));
}

TEST(BoardKeeper, ReplacesADeletedBoard) {
  Workspace work(1);
  work.cluster.type(0, "add one");
  work.cluster.pass(5s);
  work.slack.people().erase(work.slack_time(), "C1", std::string(work.board().at(0).ts));
  work.cluster.type(0, "add two");
  work.cluster.pass(10s);
  EXPECT_THAT(work.board(), SizeIs(1));
}

TEST(BoardKeeper, LetsAnotherPeerTakeOver) {
  Workspace work(3);
  work.cluster.type(0, "add one");
  work.cluster.pass(5s);
  const std::size_t caller = work.last_caller;
  const std::size_t other = (caller + 1) % 3;
  work.cluster.crash(caller);
  work.cluster.type(other, "add two");
  work.cluster.pass(60s);
  ASSERT_THAT(work.board(), SizeIs(1));
  EXPECT_THAT(work.board()[0].blocks, HasSubstr("two"));
}

}  // namespace
