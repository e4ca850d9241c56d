// Runs in which an operator's roster change is refused at first.
#include <gtest/gtest.h>

#include <algorithm>

#include "simulation/core/diagram.h"
#include "simulation/run/run.h"

namespace {

using namespace simulation;

// The first peer cannot store the removal, and the next one does not know the node yet. If the step
// ended there, a member would be left out of all later checks.
TEST(OperatorsOfPeers, RetryARefusedRemovalAtAPeerThatDoesNotKnowTheNode) {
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

}  // namespace
