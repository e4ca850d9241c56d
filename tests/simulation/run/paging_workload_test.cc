// Pages, events with a key, heartbeats and maintenance windows in the simulator.
#include <gtest/gtest.h>

#include <set>

#include "simulation/paging/ledger.h"
#include "simulation/plan/alerts.h"
#include "simulation/plan/paging.h"
#include "simulation/run/run.h"

namespace simulation {
namespace {

Coverage run_paging_plan(std::string_view text) {
  const Report report = run(parse_plan(text).value(), {});
  EXPECT_EQ(check_of(report.failure), std::nullopt) << report.failure.value_or(Failure{}).detail;
  return report.coverage;
}

TEST(PagingPlan, HasEveryKindOfStepAndSurvivesItsText) {
  Options options = draw_options({.pages = 4, .faults = *parse_faults("partition")}, true);
  focus_on_alerts(options);
  const Plan plan = draw_plan(options);
  std::set<PagingAction> actions;
  for (const PagingStep& step : plan.paging) actions.insert(step.action);
  EXPECT_EQ(actions.size(), kPagingActionNames.size());
  EXPECT_EQ(parse_plan(to_text(plan)).value(), plan);
}

TEST(PagingPlan, NamesWhatIsWrongWithAStep) {
  const auto error_of = [](const std::string& options, const std::string& step) {
    return parse_plan("options " + options + "\n0:05.000000 paging " + step).error().message;
  };
  EXPECT_EQ(error_of("nodes=3", "beat name=h1 to=a"),
            "line 2: a paging step needs the option pages=1");
  EXPECT_EQ(error_of("pages=1", "ring name=h1 to=a"),
            "line 2: there is no paging step called \"ring\"");
  EXPECT_EQ(error_of("pages=1", "start name=w1 to=a zones=red"), "line 2: for= is missing");
}

// p1 is held from its start and p2 in its first step. Of p3, only the blue alert is released early.
TEST(PagingRun, HoldsPagesAndReleasesWhatStillFires) {
  const Coverage reached = run_paging_plan(R"plan(
options nodes=3 pages=1 length_us=40000000 command_every_us=10000000
0:06.000000 paging start name=w1 to=a zones=red for=0:30.000000
0:07.000000 paging fire name=p1 to=b zones=red
0:08.000000 paging fire name=p2 to=c zones=blue
0:08.500000 paging start name=w2 to=b zones=blue for=1:00.000000
0:10.000000 paging fire name=p3 to=a zones=red,blue
0:20.000000 paging end name=w2 to=c
)plan");
  EXPECT_EQ(reached.count(CoveragePoint::kPageHeldAtOnce), 2U);
  EXPECT_EQ(reached.count(CoveragePoint::kPageHeldMidway), 1U);
  EXPECT_GE(reached.count(CoveragePoint::kPageReleased), 3U);
}

// The second alert is for the beats that resume and stop after healing.
TEST(PagingRun, RaisesAnAlertEachTimeThatAHeartbeatStops) {
  const Coverage reached = run_paging_plan(R"plan(
options nodes=3 pages=1 length_us=45000000
0:05.000000 paging beat name=h1 to=a
0:10.000000 paging beat name=h1 to=b
0:15.000000 paging beat name=h1 to=c
)plan");
  EXPECT_EQ(reached.count(CoveragePoint::kHeartbeatMissed), 2U);
  EXPECT_GT(reached.count(CoveragePoint::kHeartbeatQuietChecked), 0U);
}

// With this seed the provider fails at first, so messages still wait after the page's last step.
TEST(PagingRun, DoesNotRetryAMessageDuringAWindow) {
  const Coverage reached = run_paging_plan(R"plan(
options seed=5 nodes=1 pages=1 length_us=90000000
0:02.000000 fault slack-429 for=0:01.000000 nodes=a
0:05.000000 paging fire name=p1 to=a zones=red
0:30.000000 paging start name=w1 to=a zones=red for=0:50.000000 in=0:02.000000
)plan");
  EXPECT_EQ(reached.count(CoveragePoint::kPageReleased), 1U);
}

TEST(PagingRun, StopsAPageThatWasReleasedWhileTheOtherSideResolvedItsAlert) {
  const Coverage reached = run_paging_plan(R"plan(
options nodes=3 pages=1 length_us=45000000
0:06.000000 paging start name=w1 to=a zones=red for=0:15.000000
0:08.000000 paging trigger name=k1 to=a zones=red
0:10.000000 fault partition for=0:30.000000 nodes=c
0:12.000000 paging resolve name=k1 to=c
)plan");
  EXPECT_EQ(reached.count(CoveragePoint::kPageReleased), 1U);
  EXPECT_EQ(reached.count(CoveragePoint::kResolvedKeyChecked), 1U);
}

PagingAttempt attempt_at(PagingAction action, Time at, Duration clock_ahead = {}) {
  const crdt::WallTime clock = kRunBegins + at + clock_ahead;
  return {{action, at, "x", {0}}, at, at + 10ms, true, {clock, clock}, "id"};
}

TEST(PagingLedger, ExpectsTheLastAcceptedEventOfAKeyUnlessItsOrderIsUnknown) {
  const auto expected = [](const PagingAttempt& first, const PagingAttempt& second) {
    return expected_firing({first, second}).at("x");
  };
  const PagingAttempt resolution = attempt_at(PagingAction::kResolve, 10s);
  PagingAttempt trigger = attempt_at(PagingAction::kTrigger, 12s);
  EXPECT_EQ(expected(resolution, trigger), 1U);
  EXPECT_EQ(expected(attempt_at(PagingAction::kTrigger, 8s), resolution), 0U);
  PagingAttempt ahead = attempt_at(PagingAction::kResolve, 10s, 1min);
  EXPECT_EQ(expected(ahead, trigger), std::nullopt);
  trigger.before = ahead.after = crdt::VersionVector();  // The peer had seen the resolution.
  EXPECT_EQ(expected(ahead, trigger), 1U);
  trigger.accepted = false;
  EXPECT_EQ(expected(resolution, trigger), std::nullopt);
}

TEST(PagingLedger, NoticesAWindowThatIsLostShortOrNotEnded) {
  PagingAttempt start = attempt_at(PagingAction::kStart, 10s);
  start.step.lasts = 30s;
  const PagingAttempt end = attempt_at(PagingAction::kEnd, 20s);
  const auto ending_at = [](Time time) {
    return PagingView{{}, {{"id", kRunBegins + 10s, kRunBegins + time}}, {}};
  };
  Coverage coverage;
  EXPECT_FALSE(check_windows({start}, ending_at(40s), coverage));
  EXPECT_FALSE(check_windows({start, end}, ending_at(20s), coverage));
  EXPECT_EQ(coverage.count(Check::kWindowHasItsLength).ran, 3U);
  EXPECT_TRUE(check_windows({start}, {}, coverage));
  EXPECT_TRUE(check_windows({start}, ending_at(20s), coverage));
  EXPECT_TRUE(check_windows({start, end}, ending_at(40s), coverage));
}

}  // namespace
}  // namespace simulation
