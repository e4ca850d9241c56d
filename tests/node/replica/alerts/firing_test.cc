// A firing alert is on an open incident at its own severity, unless a person saw and closed it.
#include "tests/node/replica/alerts/desk.h"

namespace tests::alerts {
namespace {

json alert_of(const Desk& desk, const std::string& instance, const std::string& severity) {
  return desk.alert(instance, {{"severity", severity}});
}

// The severities of the open incidents, oldest first.
std::vector<std::string> open_severities(Desk& desk, std::size_t peer = 0) {
  std::vector<std::string> severities;
  for (const SeenIncident& incident : desk.incidents(peer)) {
    if (!incident.resolved) severities.push_back(incident.severity);
  }
  return severities;
}

TEST(FiringAlert, RaisesTheSeverityAndRunsItsRuleOnce) {
  Desk desk;
  desk.configure("playbooks/db", R"({"tasks": ["Check replication"]})");
  desk.configure("alerts", R"({"rules": [
      {"match": {"severity": "critical"}, "lead": "U2", "playbook": "db"}]})");
  const json warning = alert_of(desk, "db-1", "warning");
  desk.deliver({warning});
  const json critical = alert_of(desk, "db-1", "critical");
  for (std::size_t peer = 0; peer < 3; ++peer) desk.deliver({warning, critical}, peer);
  desk.deliver({desk.ended(critical), warning});
  const SeenIncident incident = desk.only();
  EXPECT_EQ(std::tie(incident.severity, incident.lead), std::tuple("1", "U2"));
  EXPECT_EQ(incident.mentions("ran the db playbook"), 1);
  EXPECT_EQ(incident.conflicts, 0U);
}

TEST(FiringAlert, LeavesTheSeverityAndLeadThatAPersonSet) {
  Desk desk;
  desk.configure("alerts", R"({"rules": [{"match": {"severity": "critical"}, "lead": "U2"}]})");
  desk.deliver({alert_of(desk, "db-1", "warning")});
  desk.command("sev 4\nlead me");
  desk.deliver({alert_of(desk, "db-2", "critical")});
  const SeenIncident incident = desk.only();
  EXPECT_EQ(std::tie(incident.severity, incident.lead), std::tuple("4", "U1"));
}

TEST(FiringAlert, IsListedAndRaisesTheSeverityWhenTheTimelineIsFull) {
  Desk desk;
  std::vector<json> alerts;
  while (alerts.size() < 60) {
    alerts.push_back(alert_of(desk, "web-" + std::to_string(alerts.size()), "warning"));
  }
  desk.deliver(alerts);
  alerts.push_back(alert_of(desk, "payments", "critical"));
  desk.deliver(alerts);
  EXPECT_EQ(desk.only().severity, "1");
  EXPECT_EQ(desk.only().mentions("on payments"), 1);
  desk.command("resolve");
  desk.deliver(alerts, 1);
  EXPECT_THAT(open_severities(desk), IsEmpty());
}

TEST(FiringAlert, IsListedAfterAnotherHasFlappedOften) {
  Desk desk;
  for (int i = 0; i < 52; ++i) {
    const json alert = desk.alert("db-1");
    desk.deliver({alert});
    desk.deliver({desk.ended(alert)});
  }
  EXPECT_EQ(desk.deliver({desk.alert("db-9")}), "updated");
  EXPECT_EQ(desk.only().mentions("on db-9"), 1);
}

TEST(FiringAlert, ThatNoNoteCountedOutlivesTheResolution) {
  Desk desk;
  std::vector<json> alerts;
  while (alerts.size() < 60) alerts.push_back(desk.alert("web-" + std::to_string(alerts.size())));
  desk.deliver(alerts);
  alerts.push_back(desk.alert("db-9"));
  EXPECT_EQ(desk.deliver(alerts), "repeated");
  desk.command("resolve");
  EXPECT_EQ(desk.deliver(alerts), "opened");
  EXPECT_EQ(desk.incidents().back().mentions("on db-9"), 1);
}

TEST(FiringAlert, ThatFiresAgainWithItsOldStartOpensAnIncident) {
  Desk desk;
  const json alert = desk.alert("db-1");
  desk.deliver({alert});
  const json expired = desk.ended(alert);
  desk.deliver({expired});
  desk.command("resolve");
  EXPECT_EQ(desk.deliver({alert}), "opened");
  EXPECT_EQ(desk.deliver({alert}, 1), "repeated");
  EXPECT_EQ(desk.deliver({expired}, 2), "updated") << "from a replica that lags";
  EXPECT_THAT(desk.attentions(), IsEmpty());
  EXPECT_EQ(desk.incidents().back().mentions("as resolved"), 1);
}

TEST(FiringAlert, ThatIsPrivateIsNotClosedWithASummaryAndInvitesItsPeople) {
  Desk desk;
  desk.configure("alerts", R"({"storm": {"max_incidents": 1}, "rules": [
      {"match": {"team": "sec", "severity": "critical"}, "private": true, "lead": "U2"},
      {"match": {"team": "sec"}, "private": true, "lead": "U1"}]})");
  desk.deliver({alert_of(desk, "web-1", "warning")});
  const json secret = desk.alert("vault-1", {{"team", "sec"}, {"severity", "warning"}});
  EXPECT_EQ(desk.deliver({secret}, 0, "vault"), "capped");
  desk.command("resolve");
  desk.run(20s);
  EXPECT_EQ(desk.incidents().back().mentions("on vault-1"), 1);
  desk.deliver({desk.alert("vault-2", {{"team", "sec"}, {"severity", "critical"}})}, 0, "vault");
  desk.run(20s);
  EXPECT_THAT(desk.slack.directory().at(desk.incidents().back().channel).members,
              testing::IsSupersetOf({"U1", "U2"}));
}

TEST(FiringAlert, KeepsTheHighestSeverityOfTwoSidesOfAPartition) {
  Desk desk;
  desk.deliver({alert_of(desk, "db-1", "info")});
  desk.split_off(2);
  desk.deliver({alert_of(desk, "db-2", "critical")}, 2);
  desk.deliver({alert_of(desk, "db-3", "warning")}, 0);
  desk.rejoin();
  for (std::size_t peer = 0; peer < 3; ++peer) {
    EXPECT_THAT(open_severities(desk, peer), ElementsAre("1"));
  }
  EXPECT_EQ(desk.only().conflicts, 0U);
}

TEST(FiringAlert, GetsItsOwnIncidentInAStormOfMinorOnes) {
  Desk desk;
  desk.configure("alerts", R"({"storm": {"max_incidents": 1}})");
  desk.deliver({alert_of(desk, "db-1", "warning")}, 0, "disk");
  EXPECT_EQ(desk.deliver({alert_of(desk, "web-1", "info")}, 0, "cert"), "capped");
  EXPECT_EQ(desk.deliver({alert_of(desk, "pay-1", "critical")}, 0, "payments"), "opened");
  EXPECT_THAT(open_severities(desk), ElementsAre("3", "4", "1"));
  EXPECT_EQ(desk.deliver({alert_of(desk, "api-1", "critical")}, 0, "api"), "capped");
  EXPECT_THAT(open_severities(desk), ElementsAre("3", "1", "1"));
}

TEST(FiringAlert, StaysClosedIfAPersonClosedTheSummaryThatListedIt) {
  Desk desk;
  desk.configure("alerts", R"({"storm": {"max_incidents": 1, "minutes": 1}})");
  const json alert = desk.alert("web-1");
  desk.deliver({alert}, 0, "first");
  desk.deliver({alert}, 0, "second");
  desk.command("resolve");
  desk.cluster.pass(61s);
  EXPECT_EQ(desk.deliver({alert}, 1, "second"), "repeated");
  EXPECT_EQ(desk.deliver({alert, desk.alert("web-2")}, 1, "second"), "opened");
}

TEST(FiringAlert, OpensAnIncidentIfItBeganBeforeAResolutionThatDidNotSeeIt) {
  Desk desk;
  const json seen = alert_of(desk, "db-1", "warning");
  const json delayed = alert_of(desk, "db-2", "critical");
  desk.deliver({seen});
  desk.command("resolve");
  EXPECT_EQ(desk.deliver({seen, delayed}, 1), "opened");
  EXPECT_EQ(desk.deliver({seen, delayed}, 2), "repeated");
  EXPECT_THAT(open_severities(desk), ElementsAre("1"));
}

TEST(FiringAlert, OpensAnIncidentWithoutARepeatIfTheOtherSideResolvedItsOwn) {
  Desk desk;
  desk.deliver({alert_of(desk, "db-1", "warning")});
  desk.split_off(2);
  const json unseen = alert_of(desk, "db-2", "critical");
  EXPECT_EQ(desk.deliver({unseen}, 2), "updated");
  desk.command("resolve");
  desk.rejoin();
  for (std::size_t peer = 0; peer < 3; ++peer) {
    EXPECT_THAT(open_severities(desk, peer), ElementsAre("1"));
  }
  EXPECT_EQ(desk.incidents().back().mentions("db-2"), 1);
  EXPECT_EQ(desk.deliver({unseen}, 1), "repeated");
}

TEST(FiringAlert, IsNotSwallowedByAResolutionFromAFastClock) {
  Desk desk;
  desk.cluster.set_ahead(2, 7min);
  desk.deliver({desk.alert("web-1")});
  desk.write("PATCH", "/incidents/" + desk.only().name, {{"phase", "resolved"}}, {.peer = 2});
  desk.run(30s);
  EXPECT_EQ(desk.deliver({alert_of(desk, "web-2", "critical")}), "opened");
  EXPECT_THAT(open_severities(desk), ElementsAre("1"));
}

TEST(FiringAlert, StaysApartFromAnotherSendersGroupWithTheSameKey) {
  Desk desk;
  const auto send = [&](const std::string& token, const json& alert) {
    const json body{{"groupKey", "{}:{}"}, {"alerts", {alert}}};
    return desk.write("POST", "/alerts/alertmanager", body, {token})["action"];
  };
  const std::string europe = desk.grant("europe", "alerts");
  const std::string asia = desk.grant("asia", "alerts");
  const json alert = desk.alert("web-1");
  EXPECT_EQ(send(europe, alert), "opened");
  desk.run(1s);
  EXPECT_EQ(send(asia, alert), "opened");
  EXPECT_EQ(send(desk.grant("asia.v2", "alerts"), desk.ended(alert)), "updated");
  const auto incidents = desk.incidents();
  ASSERT_THAT(incidents, SizeIs(2));
  EXPECT_EQ(incidents[0].mentions("sent by europe"), 1);
  EXPECT_EQ(incidents[0].mentions("as resolved"), 0);
}

TEST(FiringAlert, KeepsGrafanasRuleErrorValuesAndDashboard) {
  Desk desk;
  desk.post_alerts(R"({"groupKey": "e",
      "groupLabels": {"alertname": "DatasourceError", "grafana_folder": "Shop"},
      "alerts": [{"labels": {"alertname": "DatasourceError", "rulename": "Queue depth"},
                  "annotations": {"Error": "connection refused",
                                  "dashboard_url": "https://grafana.example.com/d/q"},
                  "values": {"A": 97.5}, "startsAt": "2026-09-01T10:00:00Z"}]})",
                   0, "grafana");
  EXPECT_EQ(desk.only().title, "DatasourceError in Queue depth (Shop)");
  EXPECT_THAT(desk.only().timeline,
              Contains(AllOf(HasSubstr("error: connection refused"), HasSubstr("values: A=97.5"),
                             HasSubstr("<https://grafana.example.com/d/q|Dashboard>"))));
}

TEST(RefusedAlerts, AreNamedInTheLogInAMetricAndByDoctor) {
  Desk desk;
  const std::string token = desk.grant("grafana", "alerts");
  const auto send = [&](const std::string& who, const std::string& path) {
    return desk.call("POST", path, {{"ruleName", "Slow"}, {"state", "alerting"}}, {who}).status;
  };
  EXPECT_EQ(send(token, "/alerts/grafana"), 400);
  EXPECT_EQ(send(token + '0', "/alerts/grafana"), 401);
  EXPECT_EQ(send("Bearer made\"up.0", "/alerts/grafana"), 401);
  EXPECT_EQ(send(kReader, "/alerts/grafana"), 403);
  EXPECT_EQ(send(token, "//api/v2/alerts"), 404);
  EXPECT_THAT(desk.cluster.notices(0),
              Contains(AllOf(HasSubstr("token grafana"), HasSubstr("legacy alerting"))));
  EXPECT_THAT(desk.cluster.notices(0), Not(Contains(HasSubstr(token.substr(token.size() - 20)))));
  for (const char* labels :
       {R"({token="grafana",cause="invalid_body"} 1)",
        R"({token="grafana",cause="invalid_token"} 1)",
        R"x({token="(unknown)",cause="invalid_token"} 1)x",
        R"({token="reader",cause="wrong_role"} 1)", R"({token="grafana",cause="wrong_route"} 1)"}) {
    EXPECT_THAT(desk.metrics(),
                HasSubstr(std::string("muster_alert_deliveries_refused_total") + labels));
  }
  EXPECT_THAT(desk.finding("refused-alerts"),
              AllOf(HasSubstr("token grafana"), HasSubstr("legacy alerting")));
  EXPECT_EQ(desk.finding("refused-alerts", 1), "");
}

}  // namespace
}  // namespace tests::alerts
