// Runs in which operators replace their key during partitions and crashes.
#include <gtest/gtest.h>

#include "simulation/report/report.h"
#include "simulation/run/run.h"

namespace simulation {
namespace {

TEST(OperatorRotations, MeetAJoinARemovalAndEachOtherInAMeshAndInATree) {
  const std::string steps = R"(
0:02.000000 fault partition for=0:20.000000 nodes=c,d,e
0:03.000000 order rotate-operator about= token= to=a
0:03.010000 fault power-loss for=0:05.000000 nodes=a
0:04.000000 order force-out about=d token= to=c
0:05.000000 order invite about=t1 token= to=c
0:06.000000 order join about=e token=t1 to=c
0:10.000000 order rotate-secret about= token= to=a
0:15.000000 order rotate-operator about= token= to=)";
  for (const char* mesh : {"32", "2"}) {
    for (const char* second : {"b", "c"}) {
      const std::string text = crdt::concat(
          "options seed=1 nodes=5 members=4 length_us=30000000 mesh_max=", mesh, steps, second);
      const Report report = run(parse_plan(text).value(), {});
      EXPECT_FALSE(report.failure) << text << line_of(*report.failure, report.seed, "");
      EXPECT_GT(report.coverage.count(Check::kRotationTakesEffect).ran, 0U);
    }
  }
}

}  // namespace
}  // namespace simulation
