#include "slack/runtime/feature/worker.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "slack/fake/context.h"
#include "slack/runtime/work/after_start.h"

namespace slack::work::worker_cases {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::IsEmpty;

struct Recorder final : Worker {
  Recorder(std::vector<std::string>& all_calls, std::string own_name, Prefixes followed)
      : calls(all_calls), name(std::move(own_name)), prefixes(std::move(followed)) {}

  [[nodiscard]] Prefixes follows() const override { return prefixes; }
  bool changed(const Change& change) override {
    calls.push_back(crdt::concat(name, " ", change.key, " ", std::to_string(change.row)));
    return has_room;
  }
  std::optional<crdt::Instant> tick() override {
    calls.push_back(name);
    return deadline;
  }
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return row; }

  std::vector<std::string>& calls;
  std::string name;
  Prefixes prefixes;
  bool has_room = true;
  std::optional<crdt::Instant> deadline;
  std::optional<std::uint64_t> row;
};

struct WorkerList : testing::Test {
  std::vector<std::string> taken() { return std::exchange(calls, {}); }

  std::vector<std::string> calls;
  Recorder a{calls, "a", {"poll/", "poll/open/"}};
  Recorder b{calls, "b", {"vote/", "poll/open/"}};
  Recorder c{calls, "c", {}};
  Workers workers{&a, &b, &c};
  fake::Context context;
  crdt::Instant& now = context.clock.steady;
};

TEST_F(WorkerList, FollowsWhatAnyWorkerFollows) {
  EXPECT_THAT(workers.follows(), ElementsAre("poll/", "vote/"));
  EXPECT_TRUE(workers.is_following("vote/1"));
  EXPECT_FALSE(workers.is_following("votes"));
  EXPECT_TRUE(workers.is_following());
  EXPECT_FALSE(Workers{&c}.is_following());
}

TEST_F(WorkerList, ReportsAChangeOnceToEachWorkerThatFollowsIt) {
  EXPECT_TRUE(workers.changed({"poll/open/1", 7}));
  EXPECT_THAT(taken(), ElementsAre("a poll/open/1 7", "b poll/open/1 7"));
  EXPECT_TRUE(workers.changed({"vote/1", 8}));
  EXPECT_THAT(taken(), ElementsAre("b vote/1 8"));
}

TEST_F(WorkerList, ARefusedChangeStillReachesTheOtherWorkers) {
  a.has_room = false;
  EXPECT_FALSE(workers.changed({"poll/open/1", 7}));
  EXPECT_THAT(taken(), ElementsAre("a poll/open/1 7", "b poll/open/1 7"));
  EXPECT_TRUE(workers.changed({"vote/1", 8}));
}

TEST_F(WorkerList, TicksAllInOrderAndReturnsTheEarliestDeadline) {
  EXPECT_EQ(workers.tick(), std::nullopt);
  EXPECT_THAT(taken(), ElementsAre("a", "b", "c"));
  a.deadline = now + 2s;
  c.deadline = now + 1s;
  EXPECT_EQ(workers.tick(), now + 1s);
}

TEST_F(WorkerList, HasTheOldestRowOfAnyWorker) {
  EXPECT_EQ(workers.oldest_row(), std::nullopt);
  a.row = 9;
  c.row = 4;
  EXPECT_EQ(workers.oldest_row(), 4U);
}

TEST_F(WorkerList, AfterAStartWorkersGetChangesButNoTickUntilThePeerIsReady) {
  context.position.working = false;
  AfterStart held(context, "key", Workers{&b});
  Workers outer{&c, &held};
  b.row = 3;
  EXPECT_TRUE(outer.changed({"vote/1", 3}));
  EXPECT_GT(outer.tick(), now);
  EXPECT_THAT(taken(), ElementsAre("b vote/1 3", "c"));
  EXPECT_EQ(outer.oldest_row(), 3U);
  for (const bool is_ready : {true, false}) {
    context.position.working = is_ready;
    EXPECT_EQ(outer.tick(), std::nullopt);
    EXPECT_THAT(taken(), ElementsAre("c", "b"));
  }
}

TEST_F(WorkerList, APeerThatDoesNotBecomeReadyBeginsAnyway) {
  context.position.working = false;
  AfterStart held(context, "key", Workers{&a});
  const crdt::Instant latest = now + AfterStart::kWaitMax;
  while (now < latest) now = held.tick().value();
  EXPECT_THAT(taken(), IsEmpty());
  EXPECT_EQ(now, latest);
  EXPECT_EQ(held.tick(), std::nullopt);
  EXPECT_THAT(taken(), ElementsAre("a"));
}

}  // namespace
}  // namespace slack::work::worker_cases
