// The paging workload: its plans, its runs and its report.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <iterator>
#include <set>

#include "simulation/plan/all_features.h"
#include "simulation/plan/paging.h"
#include "simulation/report/report.h"
#include "simulation/run/run.h"
#include "tests/support/places.h"

namespace simulation {
namespace {

Report run_paging_plan(std::string_view text) {
  Report report = run(parse_plan(text).value(), {});
  EXPECT_EQ(check_of(report.failure), std::nullopt) << report.failure.value_or(Failure{}).detail;
  return report;
}

// Returns the people who were paged for the alert before `until`, such as "U1 U4".
std::string paged_for(const Report& report, const std::string& title, Time until) {
  std::string people;
  for (const PagedAlert& alert : report.alerts) {
    for (const auto& [at, person] : alert.pages) {
      if (alert.title == title && at < until) people.append(people.empty() ? "" : " ") += person;
    }
  }
  return people;
}

TEST(PagingPlan, HasEveryKindOfStepAndSurvivesItsText) {
  Options options =
      draw_options({.length = 1h, .pages = 4, .faults = *parse_faults("partition")}, true);
  focus_on_workloads(options);
  const Plan plan = draw_plan(options);
  std::set<PagingAction> actions;
  // Only some seeds have a storm.
  for (options.seed = 1; options.seed <= 40; ++options.seed) {
    for (const PagingStep& step : draw_paging_steps(options, plan.faults))
      actions.insert(step.action);
  }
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
  EXPECT_EQ(error_of("pages=1", "assign name=U1 to=a"), "line 2: name= must be U4 or U5");
  EXPECT_EQ(error_of("pages=1", "fire name=p1 to=a hosts=501"),
            "line 2: hosts= must be from 1 to 500");
}

TEST(PagingPlan, KeepsOperatorsAndTheFaultsThatLoseData) {
  const auto faults = *parse_faults("wipe,far-clock,broken");
  Options options{.members = 3, .pages = 4, .faults = faults};
  focus_on_workloads(options);
  EXPECT_EQ(options.faults, faults);
  EXPECT_EQ(options.members, 3U);
}

TEST(PagingRun, AcceptsTheExampleOfTheManualAndReportsItsAlert) {
  std::ifstream file(tests::source_dir() + "/docs/design/simulation.md");
  const std::string manual(std::istreambuf_iterator<char>(file), {});
  const std::size_t begin = manual.find("\noptions ");
  ASSERT_NE(begin, std::string::npos);
  const Report report = run_paging_plan(manual.substr(begin, manual.find("```", begin) - begin));
  const Report parsed = parse_report(to_json(report)).value();
  ASSERT_EQ(parsed.alerts.size(), 1U);
  EXPECT_EQ(parsed.alerts[0].title, "p1 on host1");
  EXPECT_GT(parsed.alerts[0].time_to_page(), 7s);
  EXPECT_EQ(parsed.alerts[0].answers.size(), 1U);
  EXPECT_THAT(summary_of(parsed), testing::HasSubstr("1 alert, 1 paged, 1 answered; from alert"));
  EXPECT_EQ(to_json(parsed), to_json(report));
}

// The schedule "days" hands over at 0:50, and "nights" has nobody until 0:30.
TEST(PagingRun, PagesEachStepThenTheFallbackThenThePolicyAgain) {
  const Report report = run_paging_plan(R"plan(
options nodes=3 pages=1 length_us=20000000
0:08.000000 paging fire name=p1 to=a
0:15.000000 paging fire name=p2 to=b team=db
0:16.000000 paging fire name=p3 to=c team=other
)plan");
  EXPECT_EQ(paged_for(report, "p1 on host1", 60s), "U1 U4 U9 U2 U2");  // At 0:50, and in round 2.
  EXPECT_EQ(paged_for(report, "p2 on host1", 38s), "U9 U6 U6");
  EXPECT_EQ(paged_for(report, "p3 on host1", 1h), "");
  EXPECT_EQ(report.coverage.count(Check::kDuePageIsSent).excused, 0U);
}

// p1 is held from its start and p2 in its first step.
TEST(PagingRun, HoldsPagesAndReleasesWhatStillFires) {
  const Report report = run_paging_plan(R"plan(
options nodes=3 pages=1 length_us=40000000
0:06.000000 paging start name=w1 to=a zones=red for=0:30.000000
0:07.000000 paging fire name=p1 to=b zones=red
0:08.000000 paging fire name=p2 to=c zones=blue
0:09.500000 paging start name=w2 to=b zones=blue for=1:00.000000
0:20.000000 paging end name=w2 to=c
)plan");
  EXPECT_EQ(paged_for(report, "p1 on host1", 35s), "");
  EXPECT_EQ(paged_for(report, "p2 on host1", 25s), "U1 U1");
  EXPECT_EQ(report.coverage.count(Check::kHeldPageIsReleased).ran, 2U);
}

// The service "shop" is closed from 0:40 to 1:15.
TEST(PagingRun, PagesAQuietAlertOnceWithinItsHoursAndAnUrgentOneAtOnce) {
  const Report report = run_paging_plan(R"plan(
options nodes=3 pages=1 length_us=60000000
0:10.000000 paging trigger name=k1 to=a team=shop
0:45.000000 paging trigger name=k2 to=b team=shop
0:46.000000 paging trigger name=k3 to=c team=shop
0:55.000000 paging trigger name=k3 to=a team=shop critical=1
)plan");
  EXPECT_EQ(paged_for(report, "k1", 1h), "U1");
  EXPECT_EQ(paged_for(report, "k2", 75s), "");
  EXPECT_EQ(paged_for(report, "k2", 1h), "U2");
  EXPECT_EQ(paged_for(report, "k3", 70s), "U2 U4");
}

TEST(PagingRun, PagesAfterASnoozeAndAfterAHandover) {
  const Report report = run_paging_plan(R"plan(
options nodes=3 pages=1 length_us=20000000
0:06.000000 paging trigger name=k1 to=a
0:07.000000 paging trigger name=k2 to=b
0:08.000000 paging snooze name=k1 to=b for=0:30.000000
0:09.000000 paging reassign name=k2 to=c
0:10.000000 paging resolve name=k1 to=c
0:12.000000 paging trigger name=k1 to=c
)plan");
  EXPECT_EQ(paged_for(report, "k1", 38s), "U1");
  EXPECT_EQ(paged_for(report, "k1", 45s), "U1 U1");
  EXPECT_EQ(paged_for(report, "k2", 25s), "U1 U8 U1");
}

// The second alert is for the beats that resume and stop after healing.
TEST(PagingRun, RaisesAnAlertEachTimeThatAHeartbeatStops) {
  const Report report = run_paging_plan(R"plan(
options nodes=3 pages=1 length_us=45000000
0:05.000000 paging beat name=h1 to=a
0:10.000000 paging beat name=h1 to=b
0:15.000000 paging beat name=h1 to=c
)plan");
  EXPECT_EQ(report.coverage.count(Check::kMissedHeartbeatHasAlert).ran, 2U);
  EXPECT_GT(report.coverage.count(Check::kLiveHeartbeatHasNoAlert).ran, 0U);
}

TEST(PagingRun, ACutOffPeerPagesForOneHeartbeatAndRepeatsInFull) {
  std::string plan =
      "options nodes=3 pages=1 length_us=200000000\n"
      "0:12.000000 fault partition for=3:00.000000 nodes=c\n";
  for (Time at = 5s; at < 200s; at += kBeatEvery) {
    for (const char* name : {"h1", "h2"})
      plan += crdt::concat(to_text(at), " paging beat name=", name, " to=a\n");
  }
  const Report report = run_paging_plan(plan);
  EXPECT_GT(report.coverage.count(Check::kCutOffPeerSaysSo).ran, 0U);
  EXPECT_EQ(std::ranges::count(paged_for(report, "h1", 190s), '9'), 4);  // The fallback.
  EXPECT_EQ(paged_for(report, "h2", 200s), "");
}

// Messages still wait for the provider when the window begins.
TEST(PagingRun, DoesNotRetryAMessageDuringAWindowAndCountsTheOutage) {
  const Report report = run_paging_plan(R"plan(
options nodes=1 pages=1 length_us=50000000
0:04.000000 paging refuse to=a for=0:36.000000
0:05.000000 paging fire name=p1 to=a zones=red
0:30.000000 paging start name=w1 to=a zones=red for=0:30.000000 in=0:02.000000
)plan");
  EXPECT_EQ(paged_for(report, "p1 on host1", 61s), "");
  EXPECT_GT(report.coverage.count(Check::kDuePageIsSent).excused, 0U);
}

TEST(PagingRun, StopsAPageThatWasReleasedWhileTheOtherSideResolvedItsAlert) {
  const Report report = run_paging_plan(R"plan(
options nodes=3 pages=1 length_us=45000000
0:06.000000 paging start name=w1 to=a zones=red for=0:15.000000
0:08.000000 paging trigger name=k1 to=a zones=red
0:10.000000 fault partition for=0:24.000000 nodes=c
0:12.000000 paging resolve name=k1 to=c
)plan");
  EXPECT_EQ(paged_for(report, "k1", 1h), "U1 U4");
  EXPECT_EQ(report.coverage.count(Check::kResolvedKeyDoesNotFire).ran, 1U);
}

}  // namespace
}  // namespace simulation
