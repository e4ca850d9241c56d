// Alerts under faults, and the checks that notice a duplicate or a loss.
#include <gtest/gtest.h>

#include "simulation/incident/alert_checks.h"
#include "simulation/run/run.h"

namespace simulation {
namespace {

Plan alert_plan(std::uint64_t seed) {
  Options options = draw_options({.seed = seed,
                                  .nodes = 3,
                                  .length = 2min,
                                  .alerts = 2,
                                  .faults = *parse_faults("partition,crash")},
                                 true);
  focus_on_alerts(options);
  return draw_plan(options);
}

TEST(AlertRun, HoldsUnderPartitionsAndCrashes) {
  for (std::uint64_t seed = 1; seed <= 2; ++seed) {
    const Plan plan = alert_plan(seed);
    ASSERT_GT(plan.alerts.size(), 20U);
    EXPECT_EQ(run(plan, {}).failure.value_or(Failure{}).detail, "") << "seed " << seed;
  }
}

// Random plans rarely give the two sides different first alerts.
TEST(AlertRun, MergesIncidentsThatTwoSidesNamedDifferently) {
  const Plan plan = parse_plan(R"plan(
options nodes=3 alerts=2 length_us=45000000
0:04.000000 fault partition for=0:40.000000 nodes=c
0:10.000000 alert deliver group=g1 to=a text=web1@10
0:10.000000 alert deliver group=g2 to=a text=web1@10
0:12.000000 alert deliver group=g1 to=a text=web1@10-12 web2@11
0:12.000000 alert deliver group=g2 to=b text=web1@10-12 web2@11
0:15.000000 alert resolve group=g2 to=a text=k1
0:20.000000 alert deliver group=g1 to=c text=web2@11
0:20.000000 alert deliver group=g2 to=c text=web2@11
0:22.000000 alert add group=g1 to=c text=k2
0:24.000000 alert rename group=g1 to=c text=k3
0:25.000000 fault crash for=0:05.000000 nodes=c
0:35.000000 alert deliver group=g1 to=c text=web2@11-35
)plan")
                        .value();
  EXPECT_EQ(run(plan, {}).failure.value_or(Failure{}).detail, "");
}

TEST(AlertRun, HasAPlanThatSurvivesItsTextAndChangesNoOtherSteps) {
  Plan plan = alert_plan(1);
  EXPECT_EQ(parse_plan(to_text(plan)).value(), plan);
  plan.options.alerts = 0;
  plan.alerts.clear();
  EXPECT_EQ(draw_plan(plan.options), plan);
  EXPECT_EQ(to_text(plan).find("alerts="), std::string::npos);
  EXPECT_FALSE(parse_plan("options alerts=1\n0:01.000000 alert deliver group=g to=a text=web1"));
}

TEST(AlertChecks, NoticeEachKindOfViolation) {
  const AlertIncident first{.names = {"a"},
                            .group = "g",
                            .title = "Alert (g)",
                            .resolved = true,
                            .first_resolved = 10,
                            .fired = {"g/web@5"}};
  const auto verdict = [&](const AlertIncident& second, AlertAction action, const char* text) {
    return check_alert_incidents({first, second}, {{{action, 0s, "g", {0}, text}, "b"}})
        .value_or(Failure{})
        .property;
  };
  AlertIncident second{.names = {"b"}, .group = "g", .title = "Alert (g)", .fired = {"g/web@5"}};
  EXPECT_EQ(verdict(second, AlertAction::kDeliver, "web@5"), "an episode has one incident");
  second.fired.insert("g/db@12");
  EXPECT_EQ(verdict(second, AlertAction::kDeliver, "web@5 db@12"), "");
  for (const char* lost : {"db@13", "db@12-14"}) {
    EXPECT_EQ(verdict(second, AlertAction::kDeliver, lost), "no acknowledged alert is lost");
  }
  for (const auto action : {AlertAction::kResolve, AlertAction::kRename, AlertAction::kAdd}) {
    EXPECT_EQ(verdict(second, action, "k"), "an alert undoes nothing that people set");
  }
  second.tasks = {"k", "k"};
  EXPECT_EQ(verdict(second, AlertAction::kAdd, "k"), "a repeated request takes effect once");
}

}  // namespace
}  // namespace simulation
