// Runs in which operators let nodes join, remove them, and let their machines return with new keys.
#include <gtest/gtest.h>

#include "simulation/report/report.h"
#include "simulation/run/run.h"

namespace {

using namespace simulation;

Report run_lines(const std::string& lines, const std::string& options = "nodes=4 members=3") {
  const auto plan =
      parse_plan("options seed=1 " + options + " length_us=40000000 faults=none\n" + lines);
  EXPECT_TRUE(plan) << plan.error().message;
  return plan ? run(*plan, {}) : Report{};
}

std::string why(const Report& report) {
  return report.failure ? line_of(*report.failure, report.seed, "") : "";
}

TEST(Operators, LetANodeJoinWithAToken) {
  const Report report = run_lines(
      "0:01.000000 order invite about=t1 token= to=a,b\n"
      "0:03.000000 order join about=d token=t1 to=a,b\n"
      "0:09.000000 command trigger=1 user=U1 channel=C1 to=d,a doubles= text=add job\n");
  EXPECT_EQ(why(report), "");
  EXPECT_EQ(report.coverage.count(CoveragePoint::kNodeJoined), 1u);
  EXPECT_EQ(report.acknowledged, 1u);
}

TEST(Operators, RemoveADrainedNodeAndLetItsMachineReturnWithANewKey) {
  const Report report = run_lines(
      "0:01.000000 command trigger=1 user=U1 channel=C1 to=b,a doubles= text=add job\n"
      "0:02.000000 order drain about=b token= to=a,c\n"
      "0:08.000000 order remove about=b token= to=a,c\n"
      "0:12.000000 order invite about=t1 token= to=a,c\n"
      "0:14.000000 order join about=b token=t1 to=a,c\n");
  EXPECT_EQ(why(report), "");
  EXPECT_EQ(report.coverage.count(CoveragePoint::kNodeRemoved), 1u);
  EXPECT_EQ(report.coverage.count(CoveragePoint::kNodeReplaced), 1u);
  EXPECT_GE(report.coverage.count(Check::kRemovedPeerStaysRemoved).ran, 1u);
}

// After any fault at any step, the join can be retried and completes.
TEST(Operators, ResumeAnInterruptedJoin) {
  std::uint64_t retry = 0;
  for (int amount = 0; amount < 6; ++amount) {
    for (int step = 0; step < 6; step += 2) {
      const Report report = run_lines(
          "0:01.000000 order invite about=t1 token= to=a,b\n"
          "0:02.900000 fault during-join for=0:05.000000 nodes=d amount=" +
          std::to_string(amount) + " salt=" + std::to_string(step) +
          "\n0:03.000000 order join about=d token=t1 to=a,b\n");
      EXPECT_EQ(why(report), "") << "amount " << amount << ", step " << step;
      EXPECT_EQ(report.coverage.count(CoveragePoint::kNodeJoined), 1u);
      retry += report.coverage.count(CoveragePoint::kJoinResumed);
    }
  }
  EXPECT_GT(retry, 0u);
}

// One peer admits the node and another removes it, before the node learns of either.
TEST(Operators, RemoveANodeWhoseJoinIsNotAnsweredYet) {
  for (int millisecond = 10; millisecond < 20; ++millisecond) {
    for (const std::string& removal : {std::string("remove"), std::string("force-out")}) {
      const Report report = run_lines(
          "0:01.000000 order invite about=t1 token= to=a,b\n"
          "0:03.000000 order join about=d token=t1 to=a,b\n"
          "0:03.0" +
          std::to_string(millisecond) + "000 order " + removal + " about=d token= to=a,b\n");
      EXPECT_EQ(why(report), "") << removal << " after " << millisecond << " ms";
    }
  }
}

// Pending calls to Slack must not keep waking a removed node.
TEST(Operators, LeaveARemovedNodeIdle) {
  const Report report = run_lines(
      "0:35.000000 command trigger=1 user=U1 channel=C1 to=b,a doubles= text=add job\n"
      "0:35.100000 order force-out about=b token= to=a,c\n",
      "nodes=4 members=3 slack_calls=1");
  EXPECT_EQ(why(report), "");
  EXPECT_EQ(report.coverage.count(CoveragePoint::kNodeRemoved), 1u);
}

TEST(Operators, RefuseARevokedAdmin) {
  const Report report = run_lines(
      "0:01.000000 order grant about=alice token= to=a\n"
      "0:02.000000 order revoke about=alice token= to=b\n"
      "0:03.000000 order knock about=alice token= to=b\n");
  EXPECT_EQ(why(report), "");
  EXPECT_GE(report.coverage.count(CoveragePoint::kAdminRefused), 1u);
  EXPECT_GE(report.coverage.count(Check::kRevokedTokenIsRefused).ran, 1u);
}

TEST(Operators, CompleteTheirStepsInTheShortestRun) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    Options options;
    options.seed = seed;
    options.members = 3;
    options.length = 6s;
    options.faults = *parse_faults("none");
    EXPECT_EQ(why(run(draw_plan(draw_options(options, true)), {})), "") << "seed " << seed;
  }
}

TEST(Operators, ImportAnOldFileThatUndoesNothingNewer) {
  const Report report = run_lines(
      "0:01.000000 command trigger=1 user=U1 channel=C1 to=a doubles= text=add job\n"
      "0:02.000000 order export about=e1 token= to=a\n"
      "0:03.000000 command trigger=2 user=U2 channel=C1 to=b doubles= text=1 !done\n"
      "0:04.000000 order import about=e1 token= to=c\n");
  EXPECT_EQ(why(report), "");
  EXPECT_EQ(report.coverage.count(CoveragePoint::kFileImported), 1u);
}

// Changes in an export that will be imported are not excused as lost.
TEST(Operators, RestoreALostDisksChangesFromAnExport) {
  const std::string lines =
      "0:05.000000 fault partition for=0:25.000000 nodes=b amount=0 salt=1\n"
      "0:06.000000 command trigger=1 user=U1 channel=C1 to=b doubles= text=add job\n"
      "0:07.000000 order export about=e1 token= to=b\n"
      "0:08.000000 fault wipe for=0:05.000000 nodes=b amount=0 salt=2\n";
  const Report report = run_lines(lines + "0:35.000000 order import about=e1 token= to=c\n");
  EXPECT_EQ(why(report), "");
  EXPECT_EQ(report.acknowledged, 1u);
  EXPECT_EQ(report.coverage.count(CoveragePoint::kWipedWithUnreplicatedChanges), 0u);
  // Without the import, the changes are excused.
  EXPECT_EQ(run_lines(lines).coverage.count(CoveragePoint::kWipedWithUnreplicatedChanges), 1u);
}

}  // namespace
