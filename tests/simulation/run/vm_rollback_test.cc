// Plans in which a peer that does not detect VM rollbacks loses an acknowledged task.
#include <gtest/gtest.h>

#include <chrono>
#include <string_view>

#include "simulation/plan/plan.h"
#include "simulation/report/report.h"
#include "simulation/run/run.h"

namespace {

// The peer writes while cut off after a rollback, crashes, and is rolled back again.
constexpr std::string_view kRollbackSeed8 =
    "options seed=8 nodes=4 members=0 length_us=153725124 command_every_us=460000 fault_every_us=2"
    "5000000 people=6 channels=7 delay_min_us=282 delay_mean_us=79650 commit_mean_us=87 drift_ppm="
    "100 resigned_percent=10 doubled_percent=0 offer_after_us=100000 offer_rows=30 walk_after_us=3"
    "0000000 compare_every_us=60000000 late_percent=0 burst_percent=60 pressed_percent=10 keep_us="
    "480000000 mesh_max=32 slack_calls=1 faults=partition,crash,put-back\n"
    "0:33.031074 command trigger=57 user=U5 channel=C5 to=d doubles= text=add job 57 of C5 !done\n"
    "0:45.749761 fault put-back for=0:22.118074 nodes=d amount=134 salt=86330042991938\n"
    "0:59.423827 fault partition for=0:28.092911 nodes=a,b,c amount=389 salt=51055317929800\n"
    "1:19.250810 command trigger=166 user=U4 channel=C5 to=d doubles= text=add job 166 of C5\n"
    "1:25.530597 fault crash for=0:02.458568 nodes=d amount=360 salt=223446692471364\n"
    "1:52.027992 fault put-back for=0:38.697132 nodes=c,d amount=798 salt=167402477023787\n";

// Two peers are rolled back and crash. One of them is then rolled back again.
constexpr std::string_view kRollbackSeed34 =
    "options seed=34 nodes=3 members=0 length_us=134487062 command_every_us=460000 fault_every_us="
    "30000000 people=11 channels=18 delay_min_us=664 delay_mean_us=1589 commit_mean_us=968 drift_p"
    "pm=100 resigned_percent=10 doubled_percent=5 offer_after_us=600000 offer_rows=512 walk_after_"
    "us=30000000 compare_every_us=60000000 late_percent=0 burst_percent=12 pressed_percent=50 keep"
    "_us=0 mesh_max=32 slack_calls=1 faults=partition,crash,put-back\n"
    "0:09.136938 command trigger=17 user=U4 channel=C17 to=a doubles= text=add job 17 of C17 !assi"
    "gned\n"
    "0:14.169388 command trigger=28 user=U3 channel=C17 to=a doubles= text=add job 28 of C17 <@U3>"
    "\n"
    "0:31.313073 command trigger=62 user=U10 channel=C17 to=c doubles= text=2 !canceled\n"
    "0:36.054687 fault put-back for=0:36.279066 nodes=a,c amount=110 salt=258160875892067\n"
    "0:55.390624 fault crash for=0:27.965375 nodes=a,c amount=831 salt=235718045357989\n"
    "1:03.581506 command trigger=143 user=U4 channel=C17 to=c doubles= text=add job 143 of C17\n"
    "1:34.264229 fault put-back for=0:37.222833 nodes=c amount=725 salt=173922652098153\n";

// One peer is rolled back repeatedly during overlapping partitions.
constexpr std::string_view kRollbackSeed6 =
    "options seed=6 nodes=5 members=0 length_us=240000000 command_every_us=460000 fault_every_us=2"
    "5000000 people=7 channels=7 delay_min_us=1845 delay_mean_us=28067 commit_mean_us=979 drift_pp"
    "m=100 resigned_percent=10 doubled_percent=0 offer_after_us=600000 offer_rows=30 walk_after_us"
    "=30000000 compare_every_us=60000000 late_percent=5 burst_percent=12 pressed_percent=10 keep_u"
    "s=0 mesh_max=32 slack_calls=1 faults=partition,crash,put-back\n"
    "0:01.405441 command trigger=5 user=U2 channel=C2 to=c@0:00.810201,e,a,a doubles= text=add job"
    " 5 of C2 <@U2>\n"
    "0:19.062341 command trigger=44 user=U2 channel=C2 to=c,d,a,b doubles= text=add job 44 of C2\n"
    "0:20.636871 press trigger=46 user=U2 channel=C2 looked=0:01.791525 to=c,e,a,b doubles= text=d"
    "one 2\n"
    "0:45.027844 command trigger=97 user=U1 channel=C2 to=c,d,a,a doubles= text=add job 97 of C2\n"
    "0:51.518941 command trigger=112 user=U3 channel=C2 to=c,d,a,a doubles= text=2 <@U6>\n"
    "0:54.888299 press trigger=119 user=U1 channel=C2 looked=0:01.570311 to=e,b,b,c doubles= text="
    "done 4\n"
    "0:56.335833 command trigger=122 user=U1 channel=C2 to=d,a,a,b doubles= text=list all\n"
    "0:56.960228 command trigger=123 user=U1 channel=C2 to=c,d,e,a* doubles= text=2 !green\n"
    "1:02.272135 fault partition for=0:37.885251 nodes=a,b,c amount=15 salt=85891110914598\n"
    "1:09.970702 fault crash for=0:39.942468 nodes=c amount=131 salt=140767484723722\n"
    "1:12.389163 command trigger=159 user=U1 channel=C2 to=c,d,a,b doubles= text=take 2\n"
    "1:23.490646 command trigger=182 user=U5 channel=C2 to=c,d,e,b doubles= text=3 !red\n"
    "1:25.669325 fault put-back for=0:35.243761 nodes=c amount=54 salt=175395497256677\n"
    "1:26.126805 command trigger=189 user=U3 channel=C2 to=c,e,e,b doubles= text=3 <@U6>\n"
    "1:30.702710 command trigger=203 user=U3 channel=C2 to=c,d,e,a doubles= text=3 <@U6>\n"
    "1:33.958280 command trigger=206 user=U2 channel=C2 to=c,d,e,b doubles= text=add job 206 of C2"
    "\n"
    "1:37.216795 fault partition for=0:24.571463 nodes=a,b,d,e amount=91 salt=33782815506609\n"
    "1:41.393001 fault partition for=0:39.819155 nodes=a,b amount=674 salt=226559050475238\n"
    "1:44.854719 command trigger=232 user=U2 channel=C2 to=c,d,a,a doubles= text=reopen 1\n"
    "1:52.109373 fault put-back for=0:08.814325 nodes=c amount=908 salt=62393385040656\n"
    "1:55.803979 command trigger=258 user=U5 channel=C2 to=c,d,a,a doubles= text=done 2\n"
    "1:55.808565 command trigger=259 user=U1 channel=C2 to=c,e,e,a doubles= text=2 !red\n"
    "1:55.811915 press trigger=257 user=U1 channel=C2 looked=0:08.313206 to=c,e,a*,b* doubles= tex"
    "t=take 2\n"
    "1:58.780064 command trigger=263 user=U2 channel=C2 to=c,e,e,a doubles= text=add job 263 of C2"
    "\n"
    "2:04.560544 fault partition for=0:25.019178 nodes=e amount=529 salt=195423760928284\n"
    "2:06.643877 fault put-back for=0:33.888816 nodes=c,d amount=566 salt=1749083383809\n"
    "2:08.304033 fault put-back for=0:30.464380 nodes=d amount=736 salt=197878307548774\n"
    "2:08.495866 command trigger=286 user=U3 channel=C2 to=c,d,e,b doubles= text=add job 286 of C2"
    " <@U2>\n"
    "2:12.388696 press trigger=293 user=U2 channel=C2 looked=0:24.089858 to=c,e,e*,a doubles= text"
    "=take 2\n"
    "2:14.635213 command trigger=302 user=U2 channel=C2 to=d,a*,b,b doubles= text=add job 302 of C"
    "2 <@U5> !yellow\n"
    "2:20.006506 fault partition for=0:23.538739 nodes=a,c,d amount=447 salt=202511245747592\n"
    "2:21.097000 fault partition for=0:24.246920 nodes=a,c,e amount=229 salt=42132143400159\n"
    "2:26.906917 command trigger=332 user=U1 channel=C2 to=c,d,e,a doubles= text=7 -<@U4>\n"
    "2:27.656244 fault put-back for=0:10.462893 nodes=c amount=951 salt=145649213196840\n"
    "2:38.865647 fault partition for=0:34.556329 nodes=d,e amount=682 salt=227084818699412\n"
    "2:41.558953 command trigger=357 user=U5 channel=C2 to=b,c,e,a doubles= text=add job 357 of C2"
    "\n"
    "2:44.474568 command trigger=365 user=U3 channel=C2 to=c,e,a,b doubles= text=add job 365 of C2"
    "\n"
    "3:11.314899 command trigger=423 user=U5 channel=C2 to=c,e,e,a doubles= text=add job 423 of C2"
    " <@U5> !canceled\n"
    "3:12.507318 command trigger=424 user=U2 channel=C2 to=c,e,e,b doubles= text=6 !yellow\n";

void expect_valid_run(const simulation::Plan& plan) {
  const simulation::Report report = simulation::run(plan, {});
  EXPECT_FALSE(report.failure) << simulation::line_of(*report.failure, report.seed, "unknown");
  EXPECT_GT(report.acknowledged, 0U);
}

// The salt of a fault decides whether the monotonic clock jumps too, so both cases are run.
void expect_no_loss(std::string_view text) {
  auto plan = simulation::parse_plan(text);
  ASSERT_TRUE(plan) << plan.error().message;
  for (int pass = 0; pass < 2; ++pass) {
    for (simulation::Fault& fault : plan->faults) {
      if (simulation::restores_memory(fault.kind)) fault.salt += pass;
    }
    expect_valid_run(*plan);
  }
}

TEST(VmRollback, Seed6LosesNoAcknowledgedTask) { expect_no_loss(kRollbackSeed6); }

TEST(VmRollback, Seed8LosesNoAcknowledgedTask) { expect_no_loss(kRollbackSeed8); }

TEST(VmRollback, Seed34LosesNoAcknowledgedTask) { expect_no_loss(kRollbackSeed34); }

// Peer a returns from 0:25 to 0:15, clocks included, and gets job 3 at 0:26. Its disk is wiped
// after it has had time to replicate that task. `signed_at` is when the user typed the command.
simulation::Plan stale_clock_plan(simulation::Time signed_at) {
  simulation::Plan plan = *simulation::parse_plan(
      "options seed=1 nodes=3 length_us=60000000 walk_after_us=30000000 compare_every_us=60000000 "
      "resigned_percent=0 faults=crash,put-back-stale\n"
      "0:05.000000 command trigger=1 user=U1 channel=C1 to=a doubles= text=add job 1 of C1\n"
      "0:20.000000 command trigger=2 user=U1 channel=C1 to=a doubles= text=add job 2 of C1\n"
      "0:25.000000 fault put-back-stale for=0:10.000000 nodes=a amount=2 salt=0\n"
      "0:26.000000 command trigger=3 user=U1 channel=C1 to=a doubles= text=add job 3 of C1\n"
      "0:28.000000 fault crash for=0:04.000000 nodes=a amount=0 salt=0\n"
      "0:50.000000 fault wipe for=0:04.000000 nodes=a amount=0 salt=0\n");
  simulation::Command& last = plan.commands.back();
  last.attempts.front().after = last.at - signed_at;
  last.at = signed_at;
  return plan;
}

TEST(VmRollback, SlacksTimestampRevealsWhatTheClocksHide) {
  expect_valid_run(stale_clock_plan(std::chrono::seconds(26)));
}

// The limit that docs/design/consistency.md states. The checker must keep reporting it.
TEST(VmRollback, ADelayedRequestGivesNoSignal) {
  const simulation::Report report = simulation::run(stale_clock_plan(std::chrono::seconds(14)), {});
  ASSERT_TRUE(report.failure);
  EXPECT_EQ(report.failure->check, Check::kAcknowledgedChangeIsKept);
}

// The clock of b is 2 s slow when its first request arrives. It answers without links.
TEST(VmRollback, ASignalFromClockDriftAloneIsHarmless) {
  const auto plan = simulation::parse_plan(
      "options seed=963036987 nodes=2 length_us=340000000 drift_ppm=10000 faults=none\n"
      "5:36.531276 command trigger=1 user=U1 channel=C1 to=b doubles= text=add job 1 of C1\n");
  ASSERT_TRUE(plan) << plan.error().message;
  expect_valid_run(*plan);
}

// Each of 33 faults can give the boards of 164 channels another owner.
TEST(VmRollback, FrequentTakeoversStayWithinSlacksRateLimits) {
  simulation::Options options;
  options.seed = 29;
  options.length = std::chrono::minutes(4);
  options.faults = *simulation::parse_faults("put-back,partition,crash");
  expect_valid_run(simulation::draw_plan(simulation::draw_options(options, true)));
}

}  // namespace
