// Alerts under faults, and the checks that notice a duplicate or a loss.
#include <gtest/gtest.h>

#include "simulation/incident/alert_checks.h"
#include "simulation/plan/alerts.h"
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
0:25.000000 fault crash for=0:01.250000 nodes=c
0:35.000000 alert deliver group=g1 to=c text=web2@11-35
)plan")
                        .value();
  EXPECT_EQ(run(plan, {}).failure.value_or(Failure{}).detail, "");
}

// Peer d opens an incident while its clock is behind. If the group forgot that incident first, the
// repeated delivery at the end would show the resolved alert as firing.
TEST(AlertRun, RemembersTheNewestIncidentsAfterAClockStep) {
  const Plan plan = parse_plan(R"plan(
options seed=112 nodes=4 alerts=2 length_us=390000000
2:35.983061 alert deliver group=g2 to=b,c,d text=web2@155
2:40.904284 alert resolve group=g2 to=a,a,b text=g2k160
3:01.620429 alert deliver group=g2 to=a,a,b text=web1@181 web2@155
3:05.527981 alert resolve group=g2 to=b,c,d text=g2k185
4:12.830002 alert deliver group=g2 to=c,d,a text=web1@241 web2@208-252
4:21.802064 alert resolve group=g2 to=a,a,b text=g2k261
4:40.613259 alert deliver group=g2 to=a,a,b text=web0@280 web2@264
4:47.569639 alert resolve group=g2 to=a,a,b text=g2k287
5:02.740211 alert deliver group=g2 to=a,a,b text=web0@280 web2@264-302
5:03.190100 fault clock-step for=0:33.105494 nodes=d amount=485 salt=67680693766114
5:07.422502 alert deliver group=g2 to=d,a,a text=web0@280 web2@307
5:43.104792 alert deliver group=g2 to=b,c,d text=web2@343
5:49.414036 alert deliver group=g2 to=b,c,d text=web2@343-349
5:51.949843 alert resolve group=g2 to=b,c,d text=g2k351
6:04.727837 alert deliver group=g2 to=b,c,d text=web2@364
6:19.965761 alert deliver group=g2 to=d,a,a text=web2@343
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

TEST(AlertRun, DeliversANewGroupToBothSidesOfAPartition) {
  const Fault cut{FaultKind::kPartition, 10s, 30s, {0}};
  std::set<NodeIndex> peers;
  for (const AlertStep& step : draw_alert_steps({.nodes = 2, .alerts = 1}, {cut})) {
    if (step.group != "g2" || step.action != AlertAction::kDeliver) continue;
    EXPECT_GE(step.at, cut.at);
    peers.insert(step.peers.front());
  }
  EXPECT_EQ(peers, (std::set<NodeIndex>{0, 1}));
}

TEST(AlertRun, IsTheWorkloadOfSomeDefaultSeeds) {
  int with_alerts = 0;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    const Options plain = draw_options({.seed = seed, .faults = *parse_faults("default")}, false);
    Options options = plain;
    add_alerts_by_chance(options);
    if (options == plain) continue;
    ++with_alerts;
    EXPECT_GT(options.alerts, 0U);
    EXPECT_EQ(plain.members, 0U);
    EXPECT_FALSE(options.faults.contains(FaultKind::kWipe));
  }
  EXPECT_GT(with_alerts, 0);
  EXPECT_LT(with_alerts, 25);
}

TEST(AlertChecks, ExpectNoResolutionOfAFiringThatWasOnlyReportedAfterIt) {
  AlertIncident incident{.names = {"a"}, .group = "g", .fired = {"g/web@5"}};
  Coverage coverage;
  const auto fails = [&](const std::set<std::string>& late) {
    const AlertStep end{AlertAction::kDeliver, 100s, "g", {0}, "web@5-100"};
    return check_alert_incidents({incident}, {{end, ""}}, coverage, false, late).has_value();
  };
  EXPECT_TRUE(fails({}));
  EXPECT_FALSE(fails({"g/web@5"}));
  incident.resumed = {"g/web@5"};
  EXPECT_TRUE(fails({"g/web@5"}));
}

TEST(AlertChecks, LetAnAlertFireAgainWhoseResolverSawOnlyAnEarlierFiring) {
  AlertIncident closed{.names = {"a"}, .group = "g", .resolved = true, .fired = {"g/web@5"}};
  AlertIncident next{.names = {"b"}, .group = "g", .resumed = {"g/web@5"}};
  next.fired = {"g/web@5+later"};
  Coverage coverage;
  EXPECT_FALSE(check_resumed_alerts({next}, {}, coverage)) << "it is listed only once";
  const auto fails = [&] { return check_resumed_alerts({closed, next}, {}, coverage).has_value(); };
  EXPECT_TRUE(fails());
  closed.unseen = {"g/web@5"};
  EXPECT_TRUE(fails());
  closed.fired.insert("g/web@1");
  EXPECT_FALSE(fails());
  next.fired.insert("g/web@5");
  EXPECT_TRUE(fails());
}

TEST(AlertChecks, ExcuseAMissingResolutionOnlyInAnIncidentThatPeersHaveForgotten) {
  std::vector<AlertIncident> incidents{{.names = {"old"},
                                        .group = "g",
                                        .resolved = true,
                                        .first_resolved = 10,
                                        .fired = {"g/web@5"}}};
  const auto add_incident = [&](std::int64_t start) {
    const std::string name = "g/db@" + std::to_string(start);
    incidents.push_back({.names = {name},
                         .group = "g",
                         .resolved = true,
                         .first_resolved = start,
                         .fired = {name}});
  };
  Coverage coverage;
  const auto fails = [&](bool clocks_jump) {
    const AlertStep end{AlertAction::kDeliver, 100s, "g", {0}, "web@5-100"};
    return check_alert_incidents(incidents, {{end, ""}}, coverage, clocks_jump).has_value();
  };
  for (const std::int64_t start : {20, 30, 40, 500}) add_incident(start);
  EXPECT_TRUE(fails(/*clocks_jump=*/true));
  add_incident(50);
  EXPECT_FALSE(fails(/*clocks_jump=*/true));
  EXPECT_TRUE(fails(/*clocks_jump=*/false));
  add_incident(60);
  EXPECT_FALSE(fails(/*clocks_jump=*/false));
}

TEST(AlertChecks, NoticeEachKindOfViolation) {
  const AlertIncident first{.names = {"a"},
                            .group = "g",
                            .title = "Alert (g)",
                            .resolved = true,
                            .first_resolved = 10,
                            .fired = {"g/web@5"}};
  Coverage coverage;
  const auto verdict = [&](const AlertIncident& second, AlertAction action, const char* text) {
    return check_of(
        check_alert_incidents({first, second}, {{{action, 0s, "g", {0}, text}, "b"}}, coverage));
  };
  AlertIncident second{.names = {"b"}, .group = "g", .title = "Alert (g)", .fired = {"g/web@5"}};
  EXPECT_EQ(verdict(second, AlertAction::kDeliver, "web@5"), Check::kEpisodeHasOneIncident);
  second.fired.insert("g/db@12");
  EXPECT_EQ(verdict(second, AlertAction::kDeliver, "web@5 db@12"), std::nullopt);
  for (const char* lost : {"db@13", "db@12-14"}) {
    EXPECT_EQ(verdict(second, AlertAction::kDeliver, lost), Check::kAcknowledgedAlertIsKept);
  }
  for (const auto action : {AlertAction::kResolve, AlertAction::kRename, AlertAction::kAdd}) {
    EXPECT_EQ(verdict(second, action, "k"), Check::kAlertKeepsEdits);
  }
  second.tasks = {"k", "k"};
  EXPECT_EQ(verdict(second, AlertAction::kAdd, "k"), Check::kAlertTakesEffectOnce);
}

TEST(AlertChecks, RequireAnOpenIncidentOfTheSeverityUnlessTheResolverSawTheAlert) {
  AlertIncident incident{.names = {"a"}, .group = "g", .fired = {"g/web2@5"}, .severity = "1"};
  Coverage coverage;
  const auto fails = [&](const std::vector<AlertResolution>& resolutions) {
    const AlertStep delivery{AlertAction::kDeliver, 5s, "g", {0}, "web2@5"};
    return check_firing_alerts({incident}, {{delivery, ""}}, resolutions, coverage).has_value();
  };
  EXPECT_FALSE(fails({}));
  EXPECT_EQ(coverage.count(Check::kFiringAlertHasOpenIncident), (CheckCount{.ran = 1}));
  incident.severity = "3";
  EXPECT_TRUE(fails({}));
  incident.resolved = true;
  incident.first_resolved = 10;
  EXPECT_TRUE(fails({{"a", std::multiset<std::string>{"g/web0@4"}}}));
  EXPECT_FALSE(fails({{"a", incident.fired}}));
}

}  // namespace
}  // namespace simulation
