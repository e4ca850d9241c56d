// Alerts in a cluster whose peers reach each other.
#include "slack/features/alerts/show/placement.h"
#include "slack/features/alerts/show/storm.h"
#include "tests/node/replica/alerts/desk.h"
#include "tests/support/alert_samples.h"

namespace tests::alerts {
namespace {

std::size_t leaves_under(Desk& desk, const std::string& prefix) {
  node::MemoryStore store = desk.cluster.placed(0);
  crdt::Repository repository;
  repository.use(store.begin());
  std::size_t leaves = 0;
  for (const std::string& key : repository.document_keys(prefix, {}, SIZE_MAX)) {
    leaves += repository.copy_of(key).value().leaf_count();
  }
  store.abort();
  return leaves;
}

TEST(AlertIntake, OpensOneIncidentForAlertmanagersBodyAndNotesItsResolution) {
  Desk desk;
  desk.configure("settings", R"({"permissions": {"declare": ["U2"]}})");
  const json opened = json::parse(desk.post_alerts(alert_sample("alertmanager-firing")).body);
  desk.cluster.pass(1s);
  EXPECT_EQ(opened, (json{{"action", "opened"}, {"incident", desk.only(2).name}}));
  for (std::size_t peer = 0; peer < 3; ++peer) {
    EXPECT_THAT(desk.post_alerts(alert_sample("alertmanager-firing"), peer).body,
                HasSubstr("repeated"));
  }
  EXPECT_THAT(desk.post_alerts(alert_sample("alertmanager-resolved"), 1).body,
              HasSubstr("updated"));
  EXPECT_THAT(desk.post_alerts(alert_sample("alertmanager-resolved"), 1).body,
              HasSubstr("repeated"));
  desk.cluster.pass(1s);
  const SeenIncident incident = desk.only();
  EXPECT_EQ(incident.title,
            "HighErrorRate (checkout): Checkout fails for more than 5% of requests");
  EXPECT_FALSE(incident.resolved);
  EXPECT_THAT(
      incident.timeline,
      ElementsAre(
          AllOf(HasSubstr("@alertmanager declared"), HasSubstr("as SEV1")), HasSubstr("web-2:8080"),
          "@alertmanager reported “HighErrorRate on web-1:8080” as firing: Checkout fails for more "
          "than 5% of requests · since Fri 25 Dec 2026 05:07 UTC · instance=web-1:8080, "
          "service=checkout, severity=critical · <https://runbooks.example.com/checkout|Runbook> · "
          "<http://prometheus.example.com:9090/graph|Source>",
          HasSubstr("web-2:8080” as resolved"), HasSubstr("web-1:8080” as resolved")));
  const json counters = desk.get("/status")["counters"];
  EXPECT_EQ(counters["alert_incidents_opened"], 1);
  EXPECT_EQ(counters["alerts_fired"], 2);
}

TEST(AlertIntake, TakesGrafanasBodyByPutAndRefusesAnInvalidOne) {
  Desk desk;
  EXPECT_THAT(desk.cluster
                  .ask(0, {.listener = node::Listener::kAdmin,
                           .method = "PUT",
                           .target = "/api/v1/alerts/grafana",
                           .authorization = kOperator,
                           .body = alert_sample("grafana")})
                  .body,
              HasSubstr("opened"));
  EXPECT_THAT(desk.only().timeline,
              Contains(AllOf(HasSubstr("@grafana reported"), HasSubstr("|Dashboard>"))));
  const node::HttpReply refused = desk.post_alerts(R"({"groupKey": "a", "alerts": [{}]})");
  EXPECT_EQ(refused.status, 400);
  EXPECT_THAT(refused.body, HasSubstr("$.alerts[0].startsAt"));
  EXPECT_EQ(desk.post("/api/v1/alerts/grafana", alert_sample("grafana"), kReader).status, 403);
}

TEST(AlertIntake, AppliesRules) {
  Desk desk;
  desk.configure("playbooks/db", R"({"tasks": ["Check replication"]})");
  desk.configure("alerts", R"({"rules": [
      {"match": {"env": "staging"}, "ignore": true},
      {"match": {"team": "db"}, "severity": "SEV2", "playbook": "db", "lead": "U2",
       "roles": {"comms": "U3"}},
      {"match": {"team": "security"}, "private": true, "lead": "U1", "workspace": "T1",
       "playbook": "missing"}]})");
  const json staging = desk.alert("test-1", {{"env", "staging"}});
  EXPECT_EQ(desk.deliver({staging}), "ignored");
  EXPECT_THAT(desk.incidents(), IsEmpty());
  const json database = desk.alert("db-1", {{"team", "db"}});
  const json other = desk.alert("web-1", {{"severity", "warning"}});
  EXPECT_EQ(desk.deliver({staging, other, database}), "opened");
  EXPECT_EQ(desk.only().severity, "2");
  EXPECT_EQ(desk.only().lead, "U2");
  EXPECT_EQ(desk.only().mentions("<@U3> the comms role and ran the db playbook (1 task)"), 1);
  EXPECT_EQ(desk.only().mentions("test-1"), 0);

  // A private alert stays out of its group's public incident.
  EXPECT_EQ(desk.deliver({database, desk.alert("vault-1", {{"team", "security"}})}), "opened");
  desk.run(5s);
  const auto incidents = desk.incidents();
  ASSERT_THAT(incidents, SizeIs(2));
  EXPECT_EQ(incidents[0].mentions("vault-1"), 0);
  EXPECT_THAT(incidents[1].name, testing::StartsWith("T1/"));
  EXPECT_THAT(desk.calls,
              Contains(testing::Field(&node::ApiCall::body, HasSubstr(R"("is_private":true)"))));
}

TEST(AlertIntake, TakesRulesFromAFileAndWarnsOfUnknownNames) {
  Desk desk;
  EXPECT_THAT(desk.post("/apply", R"({"alerts": {"rules": [{"lead": "ann"}]}})").body,
              HasSubstr("$.alerts.rules[0].lead: there is no person"));
  EXPECT_THAT(desk.post("/apply", R"({"alerts": {"rules": [{"severity": 9}]}})").body,
              AllOf(HasSubstr("$.alerts.rules[0].severity"), HasSubstr("nothing was applied")));
  EXPECT_THAT(desk.post("/apply", R"({"alerts": {"rules": [{"playbook": "db"}]}})").body,
              HasSubstr("the playbook db, which does not exist"));
  desk.deliver({desk.alert("web-1", {{"severity", "warning"}})});
  EXPECT_EQ(desk.only().severity, "3");
}

TEST(AlertIntake, OpensANewIncidentOnlyForAnAlertThatTheResolverDidNotSee) {
  Desk desk;
  const json first = desk.alert("web-1");
  desk.deliver({first});
  desk.command("resolve");
  EXPECT_EQ(desk.deliver({first}, 1), "repeated");
  EXPECT_TRUE(desk.only().resolved);

  const json later = desk.alert("web-3");
  EXPECT_EQ(desk.deliver({first, later}), "opened");
  EXPECT_EQ(desk.deliver({first}, 1), "repeated");
  const auto incidents = desk.incidents();
  ASSERT_THAT(incidents, SizeIs(2));
  EXPECT_THAT(incidents[1].timeline,
              ElementsAre(HasSubstr("declared"), HasSubstr("web-3"), HasSubstr("web-1")));
  desk.ir("reopen", "U1", 0, incidents[0].channel);
  desk.run(12s);
  EXPECT_THAT(desk.incidents(), SizeIs(2));
}

TEST(AlertIntake, RemembersOnlyTheNewestEpisodes) {
  Desk desk;
  for (std::size_t i = 0; i <= slack::alerts::kEpisodesKept; ++i) {
    EXPECT_EQ(desk.deliver({desk.alert("web-1")}), "opened");
    desk.command("resolve");
  }
  EXPECT_EQ(leaves_under(desk, "alert/g/"), 2 * slack::alerts::kEpisodesKept);
}

TEST(AlertIntake, CountsTheAlertsThatDoNotFitOnTheTimeline) {
  Desk desk;
  std::vector<json> alerts;
  const auto grow_to = [&](std::size_t count) {
    while (alerts.size() < count) alerts.push_back(desk.alert(std::to_string(alerts.size())));
    return desk.deliver(alerts);
  };
  constexpr std::size_t kListed = slack::alerts::kListedAlertsMax;
  EXPECT_EQ(grow_to(kListed + 10), "opened");
  EXPECT_EQ(grow_to(kListed + 11), "repeated");
  EXPECT_EQ(grow_to(kListed + 40), "updated");
  for (json& alert : alerts) alert = desk.ended(alert);
  desk.deliver(alerts);
  const SeenIncident incident = desk.only();
  EXPECT_EQ(incident.mentions("as firing"), kListed);
  EXPECT_EQ(incident.mentions("reported 10 more firing alerts"), 1);
  EXPECT_EQ(incident.mentions("reported 40 more firing alerts"), 1);
  EXPECT_EQ(incident.mentions("“All alerts of the group” as resolved"), 1);
}

TEST(AlertIntake, CollectsAStormInOneSummaryIncident) {
  Desk desk;
  desk.configure("alerts", R"({"storm": {"max_incidents": 2, "minutes": 1},
      "rules": [{"match": {"team": "security"}, "private": true, "lead": "U1"}]})");
  const json alert = desk.alert("web-1");
  const json secret = desk.alert("vault-1", {{"team", "security"}});
  for (std::size_t i = 0; i < 6; ++i) {
    EXPECT_EQ(desk.deliver({alert}, i % 3, "g" + std::to_string(i)), i < 2 ? "opened" : "capped");
  }
  EXPECT_EQ(desk.deliver({secret}, 0, "vault"), "capped");
  EXPECT_EQ(desk.deliver({desk.ended(alert)}, 0, "g3"), "updated");
  ASSERT_THAT(desk.incidents(), SizeIs(3));
  const SeenIncident summary = desk.incidents().back();
  EXPECT_EQ(summary.title, "Alert storm: more than 2 incidents in 1 minute");
  EXPECT_EQ(summary.mentions("as firing"), 5);
  EXPECT_EQ(summary.mentions("“HighErrorRate (g3)” as resolved"), 1);
  EXPECT_EQ(summary.mentions("vault"), 0);

  desk.cluster.pass(61s);
  EXPECT_EQ(desk.deliver({alert}, 0, "g4"), "opened");
  EXPECT_EQ(desk.deliver({secret}, 0, "vault"), "opened");
  EXPECT_EQ(leaves_under(desk, "alert/opened"), 2U);
}

TEST(AlertIntake, ListsABoundedNumberOfGroupsAndStoresEveryAlert) {
  using namespace slack::alerts;
  Desk desk;
  desk.configure("alerts", R"({"storm": {"max_incidents": 1}})");
  desk.split_off(0);
  for (std::size_t i = 0; i < kSummaryGroupsMax + 5; ++i) {
    const json alert = desk.alert("web-" + std::to_string(i));
    desk.post_alerts(json{{"groupKey", i}, {"alerts", {alert}}}.dump());
  }
  EXPECT_EQ(desk.incidents().back().mentions("as firing"), kSummaryGroupsMax);
  EXPECT_EQ(desk.incidents().back().mentions("more alert groups than the 200"), 1);
  EXPECT_THAT(desk.attentions(), SizeIs(kSummaryGroupsMax + 5));
  EXPECT_EQ(leaves_under(desk, "alert/g/"), 2 + 2 + kSummaryGroupsMax);
}

TEST(AlertIntake, CannotBeUndoneAndAppearsInThePostmortem) {
  Desk desk;
  json alert = desk.alert("web-1");
  alert["annotations"] = {{"summary", "<!channel> <@U2> [a](http://b.test)"}};
  desk.deliver({alert});
  desk.command("lead me");
  desk.command("undo");
  const std::string channel = desk.only().channel;
  EXPECT_THAT(desk.ir("undo", "U1", 0, channel), HasSubstr("no change"));
  EXPECT_THAT(desk.exported("", channel),
              HasSubstr(R"(as firing: \<!channel\> \<@U2\> \[a\](http://b.test))"));
  for (const auto& message : desk.slack.messages(channel)) {
    EXPECT_THAT(message.blocks, AllOf(Not(HasSubstr("<!channel>")), Not(HasSubstr("<@U2>"))));
  }
}

}  // namespace
}  // namespace tests::alerts
