// Which of an alert's pages a peer follows.
#include "slack/domain/alert/runs.h"

#include <gtest/gtest.h>

namespace slack::alerts {
namespace {

TEST(LatestRun, APageThatThePeerLacksReplacesOnlyOneThatHasStoppedOrWasAnswered) {
  const PageEntry first{.page = "a", .number = 1};
  PageEntry second{.page = "b", .number = 2};
  Page page;
  PageRuns runs{{&first, &page}, {&second}};
  EXPECT_EQ(latest_run(runs, false)->entry, &first);
  page.exhausted = crdt::WallTime();
  EXPECT_EQ(latest_run(runs, false)->entry, &first);

  second.voids_answers = true;
  EXPECT_EQ(latest_run(runs, false)->entry, &second);
  second.voids_answers = false;
  page.stopped = true;
  EXPECT_EQ(latest_run(runs, false)->entry, &second);

  page.stopped = false;
  const Page arrived;
  runs.back().page = &arrived;
  EXPECT_EQ(latest_run(runs, false)->entry, &second);
}

}  // namespace
}  // namespace slack::alerts
