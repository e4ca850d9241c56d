#include "slack/runtime/work/queue.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <vector>

#include "slack/fake/context.h"

namespace slack::work::queue_cases {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::IsEmpty;

struct WorkQueue : testing::Test {
  // Returns the keys of one pass, in which every item finishes.
  std::vector<int> pass() {
    std::vector<int> keys;
    deadline = queue.run([&](int key) { keys.push_back(key); });
    return keys;
  }

  fake::Context context;
  crdt::Instant& now = context.clock.steady;
  Queue<int> queue{context, {.items_per_pass = 3, .size_max = 2}};
  const Lane lane{"T1", "chat.update"};
  std::optional<crdt::Instant> deadline;
};

TEST_F(WorkQueue, ExaminesAFewDueItemsPerPassAndThenPauses) {
  for (const int key : {1, 2, 3, 4}) queue.wait_until(key, now);
  queue.wait_until(5, now + 1s);
  EXPECT_THAT(pass(), ElementsAre(1, 2, 3));
  EXPECT_EQ(deadline, now + kSlicePause);
  EXPECT_THAT(pass(), ElementsAre(4));
  EXPECT_EQ(deadline, now + 1s);
  now += 1s;
  EXPECT_THAT(pass(), ElementsAre(5));
  EXPECT_EQ(deadline, std::nullopt);
  EXPECT_EQ(queue.size(), 0U);
}

TEST_F(WorkQueue, OpensLanesOnlyOnTheOwnerAndInTheOrderOfPositions) {
  context.position.index = 1;
  EXPECT_FALSE(queue.enter(1, lane, now + 1s));
  EXPECT_FALSE(queue.enter(2, lane, now));
  EXPECT_THAT(pass(), IsEmpty());
  EXPECT_EQ(deadline, now + kPollEvery);
  context.position.index = 0;
  EXPECT_THAT(pass(), ElementsAre(2, 1));
  EXPECT_TRUE(queue.enter(1, lane, now));
}

TEST_F(WorkQueue, PrefersAHigherPriorityAmongTheItemsThatAreReady) {
  queue.set_priority(1, Priority::kLow);
  queue.wait_in(1, lane, now);
  queue.wait_in(2, lane, now);
  queue.wait_until(3, now);
  queue.set_priority(3, Priority::kHigh);
  queue.set_priority(4, Priority::kHigh);
  queue.wait_until(4, now + 1s);
  EXPECT_THAT(pass(), ElementsAre(3, 2, 1));
}

TEST_F(WorkQueue, ReportsItsBacklogAndItsOldestItemAndRow) {
  const crdt::Instant start = now;
  queue.wait_until(2, start + 1s);
  queue.set_row(2, 30);
  now += 1s;
  queue.wait_until(1, start + 2s);
  queue.set_row(1, 40);
  EXPECT_FALSE(queue.admits(3));
  EXPECT_TRUE(queue.admits(2));
  EXPECT_EQ(queue.oldest(), std::pair(2, start));
  EXPECT_EQ(queue.oldest_row(), 30U);
  EXPECT_THAT(pass(), ElementsAre(2));
  EXPECT_EQ(queue.oldest(), std::pair(1, now));
  EXPECT_EQ(queue.oldest_row(), 40U);
}

TEST_F(WorkQueue, KeepsAnItemWhileItsCallRunsAndUntilItsRetry) {
  Attempts attempts;
  const auto examine = [&](int key) {
    if (!queue.may_try(key, attempts)) return;
    attempts.running = true;
    queue.wait_for_answer(key);
  };
  queue.wait_until(1, now);
  EXPECT_EQ(queue.run(examine), std::nullopt);
  EXPECT_EQ(queue.size(), 1U);
  attempts.fail(now);
  queue.wait_until(1, now);
  EXPECT_EQ(queue.run(examine), now + 2s);
  now += 2s;
  EXPECT_THAT(pass(), ElementsAre(1));
  EXPECT_EQ(queue.size(), 0U);
}

TEST_F(WorkQueue, ARestingQueueLooksAtItsLanesOnlyAtItsDeadline) {
  Queue<int> resting(context, {.rests = true});
  context.position.working = false;
  resting.wait_in(1, lane, now);
  EXPECT_EQ(resting.run([](int) {}), now + kPollEvery);
  context.position.working = true;
  EXPECT_EQ(resting.run([](int) {}), now + kPollEvery);
  now += kPollEvery;
  EXPECT_EQ(resting.run([](int) {}), std::nullopt);
}

}  // namespace
}  // namespace slack::work::queue_cases
