// Runs in which an operator's roster change is refused or lost at first.
#include <gtest/gtest.h>

#include <algorithm>

#include "simulation/core/diagram.h"
#include "simulation/run/run.h"

namespace {

using namespace simulation;

// The first peer cannot store the removal, and the next one does not know the node yet. If the step
// ended there, a member would be left out of all later checks.
TEST(LostOperatorSteps, RetryARefusedRemovalAtAPeerThatDoesNotKnowTheNode) {
  const auto plan = parse_plan(
      "options seed=1 nodes=5 members=4 length_us=40000000 faults=partition,disk-full\n"
      "0:01.000000 order invite about=t1 token= to=a,b\n"
      "0:02.500000 fault partition for=0:20.000000 nodes=c amount=0 salt=0\n"
      "0:03.000000 order join about=e token=t1 to=a,b\n"
      "0:04.000000 fault disk-full for=0:15.000000 nodes=b amount=0 salt=0\n"
      "0:05.000000 order force-out about=e token= to=b,c\n");
  ASSERT_TRUE(plan) << plan.error().message;
  Diagram diagram;
  RunSettings drawn;
  drawn.diagram = &diagram;
  const Report report = run(*plan, drawn);
  EXPECT_FALSE(report.failure) << report.failure->detail;
  const auto& events = diagram.events();
  EXPECT_TRUE(std::any_of(events.begin(), events.end(), [](const DiagramEvent& event) {
    return event.node == 4 && event.text.starts_with("an operator removed this peer");
  }));
}

// Only c knows that d has joined, and c is being removed, so the operator erases d and repeats the
// join. With some seeds, c still passes on the erased node's entry. If that node stayed a member,
// the board would rightly keep its warning about a partition.
TEST(LostOperatorSteps, RemoveTheErasedNodeBeforeRepeatingAJoin) {
  for (int seed = 1; seed <= 6; ++seed) {
    const auto plan = parse_plan(
        "options seed=" + std::to_string(seed) +
        " nodes=4 members=3 length_us=40000000 slack_calls=1 faults=partition,disk-full\n"
        "0:02.000000 fault partition for=0:38.000000 nodes=c,d amount=0 salt=0\n"
        "0:08.000000 order invite about=t1 token= to=c\n"
        "0:10.000000 order join about=d token=t1 to=c\n"
        "0:15.000000 command trigger=1 user=U1 channel=C1 to=b doubles= text=add job\n"
        "0:25.000000 fault disk-full for=0:15.000000 nodes=a amount=0 salt=0\n"
        "0:27.000000 order force-out about=c token= to=a\n");
    ASSERT_TRUE(plan) << plan.error().message;
    const Report report = run(*plan, {});
    EXPECT_FALSE(report.failure) << "seed " << seed << ": " << report.failure->detail;
    EXPECT_EQ(report.coverage.count(CoveragePoint::kNodeJoined), 2u) << "seed " << seed;
    EXPECT_GT(report.coverage.count(Check::kBoardsAreCurrent).ran, 0u) << "seed " << seed;
  }
}

// The restored disk has the task, but neither its board nor the removal. While c is cut off, it
// posts a second board, of which no member can learn.
TEST(LostOperatorSteps, CountWhatARemovedNodeWritesAfterARollbackAsLost) {
  const auto boards_checked = [](const std::string& fault) {
    const auto plan = parse_plan(
        "options seed=1 nodes=3 members=3 length_us=55000000 slack_calls=1 faults=rollback\n"
        "0:05.000000 command trigger=1 user=U1 channel=C1 to=a doubles= text=add job\n"
        "0:12.000000 order remove about=c token= to=a,b\n" +
        fault);
    const Report report = run(plan.value(), {});
    EXPECT_FALSE(report.failure) << report.failure->detail;
    return report.coverage.count(Check::kBoardsAreCurrent);
  };
  EXPECT_EQ(boards_checked(""), (CheckCount{.ran = 1}));
  EXPECT_EQ(boards_checked("0:27.000000 fault rollback for=0:21.800000 nodes=c amount=3 salt=0\n"),
            (CheckCount{.excused = 1}));
}

}  // namespace
