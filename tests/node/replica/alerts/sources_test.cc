// The shipped mappings, and those that a team declares.
#include <span>

#include "tests/node/replica/alerts/events.h"

namespace tests::alerts {
namespace {

// Returns an SNS notification about the sample alarm.
json alarm_changed(const std::string& state, const std::string& time) {
  json body = changed_sample("cloudwatch");
  json alarm = json::parse(body["Message"].get<std::string>());
  alarm.update({{"NewStateValue", state}, {"StateChangeTime", "2020-03-01T" + time + "+0000"}});
  body["Message"] = alarm.dump();
  return body;
}

// Sends a sample twice, and then its resolution. Returns the incident.
SeenIncident fire_and_resolve(Desk& desk, const std::string& source, const std::string& sample,
                              const json& resolution) {
  EXPECT_EQ(send_event(desk, source, changed_sample(sample)), "opened");
  EXPECT_EQ(send_event(desk, source, changed_sample(sample), 1), "repeated");
  EXPECT_EQ(send_event(desk, source, resolution, 2), "updated");
  EXPECT_EQ(send_event(desk, source, resolution), "repeated");
  SeenIncident incident = desk.only();
  EXPECT_THAT(incident.timeline, ElementsAre(HasSubstr("@alerts/" + source + " declared"),
                                             HasSubstr("as firing"), HasSubstr("as resolved")));
  return incident;
}

TEST(ApiAlertSources, GenericJsonNeedsOnlyATitle) {
  Desk desk;
  const SeenIncident incident = fire_and_resolve(desk, "generic", "generic",
                                                 {{"key", "backup/db-1"}, {"status", "resolved"}});
  EXPECT_EQ(std::tie(incident.title, incident.severity), std::tuple("Backup failed", "1"));
  EXPECT_THAT(incident.timeline.at(1),
              AllOf(HasSubstr("as firing: pg_dump exited with 1 · since "),
                    HasSubstr("attempt=2, integration=generic, severity=critical, team=db · "
                              "<https://ci.example.com/jobs/7|Source>")));
  const json answer = desk.write("POST", "/alerts/generic", {{"title", "Disk is full"}});
  EXPECT_EQ(answer["action"], "opened");
  EXPECT_EQ(resolve_key(desk, answer["key"]), "updated");
}

TEST(AlertSources, UptimeKuma) {
  Desk desk;
  const auto beat = [](int status) {
    return changed_sample("uptime-kuma", json{{"heartbeat", {{"status", status}}}}.dump());
  };
  for (const int pending_or_maintenance : {2, 3})
    EXPECT_EQ(send_event(desk, "uptime-kuma", beat(pending_or_maintenance)), "ignored");
  EXPECT_EQ(send_event(desk, "uptime-kuma", beat(1)), "unmatched");
  const SeenIncident incident = fire_and_resolve(desk, "uptime-kuma", "uptime-kuma", beat(1));
  EXPECT_EQ(std::tie(incident.title, incident.severity), std::tuple("Shop is down", "2"));
  EXPECT_THAT(incident.timeline.at(1),
              AllOf(HasSubstr("ECONNREFUSED"), HasSubstr("public=true"), HasSubstr("team=web")));
  EXPECT_EQ(desk.stores_with("hunter2"), 0);
  send_event(desk, "uptime-kuma", {{"heartbeat", nullptr}, {"monitor", nullptr}, {"msg", "Test"}});
  const SeenIncident test = desk.incidents().back();
  EXPECT_EQ(std::tie(test.title, test.severity), std::tuple("Test", "4"));
}

TEST(AlertSources, Zabbix) {
  for (const char* update : {"0", "1", "{EVENT.UPDATE.STATUS}", "*UNKNOWN*", ""}) {
    SCOPED_TRACE(update);
    Desk desk;
    EXPECT_EQ(send_event(desk, "zabbix", changed_sample("zabbix", R"({"event_update_status": 1})")),
              "ignored");
    const json recovery{{"event_value", "0"}, {"event_update_status", update}};
    const SeenIncident incident =
        fire_and_resolve(desk, "zabbix", "zabbix", changed_sample("zabbix", recovery.dump()));
    EXPECT_EQ(std::tie(incident.title, incident.severity),
              std::tuple("High CPU utilization on db-1", "2"));
    EXPECT_THAT(incident.timeline.at(1),
                AllOf(HasSubstr("utilization on db-1"), HasSubstr("team=db"),
                      HasSubstr("/tr_events.php?triggerid=23&amp;eventid=4711|")));
  }
}

TEST(AlertSources, SentrysIssueAlertEndsWithItsIssue) {
  Desk desk;
  for (const char* other : {R"({"action": "created"})", R"({"action": "assigned"})",
                            R"({"action": "created", "data": {"issue": null}})"}) {
    EXPECT_EQ(send_event(desk, "sentry", changed_sample("sentry-issue-resolved", other)),
              "ignored");
  }
  const SeenIncident incident = fire_and_resolve(desk, "sentry", "sentry-issue-alert",
                                                 changed_sample("sentry-issue-resolved"));
  EXPECT_EQ(std::tie(incident.title, incident.severity),
            std::tuple("TypeError: cart is undefined", "1"));
  EXPECT_THAT(incident.timeline.at(1), AllOf(HasSubstr("environment=production"),
                                             HasSubstr("/organizations/acme/issues/901/")));
  send_event(desk, "sentry", changed_sample("sentry-plug-in"));
  const SeenIncident older = desk.incidents().back();
  EXPECT_EQ(std::tie(older.title, older.severity), std::tuple("Card declined", "3"));
}

TEST(AlertSources, SentrysMetricAlertHasTheSeverityOfItsThreshold) {
  Desk desk;
  const SeenIncident incident =
      fire_and_resolve(desk, "sentry", "sentry-metric-alert",
                       changed_sample("sentry-metric-alert", R"({"action": "resolved"})"));
  EXPECT_EQ(std::tie(incident.title, incident.severity), std::tuple("Slow checkout", "3"));
  EXPECT_THAT(incident.timeline.at(1),
              AllOf(HasSubstr("environment=production"), HasSubstr("project=shop")));
  send_event(desk, "sentry", changed_sample("sentry-metric-alert", R"({"action": "critical"})"));
  EXPECT_EQ(desk.only().severity, "1");
}

TEST(AlertSources, RulesMatchAProjectsSlugAndARegionsCodeAsWellAsTheBodysOwnValue) {
  for (const auto& [source, sample, label, value] :
       {std::tuple("sentry", "sentry-issue-alert", "project", "shop"),
        {"sentry", "sentry-issue-alert", "project", "1"},
        {"cloudwatch", "cloudwatch", "region", "eu-west-1"},
        {"cloudwatch", "cloudwatch", "region", "EU (Ireland)"}}) {
    Desk desk;
    json file;
    file["alerts"]["rules"][0] = {{"match", {{label, value}}}, {"severity", "4"}};
    desk.write("POST", "//apply", file);
    send_event(desk, source, changed_sample(sample));
    EXPECT_EQ(desk.only().severity, "4") << value;
  }
}

TEST(AlertSources, CloudWatchWithAndWithoutTheEnvelopeOfSns) {
  Desk desk;
  EXPECT_EQ(send_event(desk, "cloudwatch", alarm_changed("INSUFFICIENT_DATA", "14:00:00.000")),
            "ignored");
  const json raw = json::parse(alarm_changed("OK", "14:10:00.000")["Message"].get<std::string>());
  const SeenIncident incident = fire_and_resolve(desk, "cloudwatch", "cloudwatch", raw);
  EXPECT_EQ(std::tie(incident.title, incident.severity), std::tuple("db-1 CPU", "2"));
  EXPECT_THAT(incident.timeline.at(1),
              AllOf(HasSubstr("Threshold Crossed"), HasSubstr("since Sun 1 Mar 2020 14:05 UTC"),
                    HasSubstr("DBInstanceIdentifier=db-1"), Not(HasSubstr("Unsubscribe"))));
}

TEST(AlertSources, SnsSubscriptionBecomesAnAlertWithItsLinkAndNothingIsFetched) {
  Desk desk;
  EXPECT_EQ(send_event(desk, "cloudwatch", changed_sample("sns-subscription")), "opened");
  EXPECT_EQ(desk.only().severity, "4");
  EXPECT_EQ(desk.only().mentions("?Action=ConfirmSubscription&amp;Token=ab12|"), 1);
  desk.run();
  for (const auto& [peer, effects] : desk.cluster.effects()) EXPECT_THAT(effects.posts, IsEmpty());
  EXPECT_EQ(desk.downloads, 0U);
}

TEST(AlertSources, NotificationsOfSnsInAnyOrderLeaveTheLatestState) {
  const json changes[] = {alarm_changed("ALARM", "14:05:09.100"),
                          alarm_changed("OK", "14:05:09.400"),
                          alarm_changed("ALARM", "14:05:09.800")};
  for (const std::ptrdiff_t count : {2, 3}) {
    std::vector<std::size_t> order{0, 1, 2};
    do {
      SCOPED_TRACE(std::to_string(count) + " of " + testing::PrintToString(order));
      Desk desk;
      for (const std::size_t i : std::span(order.begin(), order.begin() + count))
        send_event(desk, "cloudwatch", changes[i], i);
      std::ptrdiff_t firing = 0;
      for (const SeenIncident& one : desk.incidents())
        firing += one.mentions("as firing") - one.mentions("as resolved");
      EXPECT_EQ(firing, count - 2);
    } while (std::next_permutation(order.begin(), order.begin() + count));
  }
}

TEST(AlertSources, ARetryOfSnsDoesNotUndoAPersonsResolution) {
  Desk desk;
  send_event(desk, "cloudwatch", alarm_changed("ALARM", "14:05:09.100"));
  desk.command("resolve");
  EXPECT_EQ(send_event(desk, "cloudwatch", alarm_changed("ALARM", "14:05:09.100"), 1), "repeated");
  EXPECT_TRUE(desk.only().resolved);
  EXPECT_EQ(send_event(desk, "cloudwatch", alarm_changed("ALARM", "14:20:00.000")), "opened");
}

TEST(ApiAlertSources, ADeclaredSourceWorksOnEveryPeerUntilItIsDeleted) {
  Desk desk;
  json body = json::parse(R"({"check": {"id": 7, "name": "Shop", "sites": ["eu"]}, "priority": 1,
                              "state": "down", "tags": "team:web"})");
  const api::Answer unknown = desk.call("POST", "/alerts/probe", body);
  EXPECT_EQ(unknown.status, 404);
  EXPECT_THAT(unknown.reply.body, AllOf(HasSubstr("uptime-kuma"), HasSubstr("muster apply")));
  desk.write("POST", "//apply?wait=all", {{"sources", {{"probe", changed_sample("mapping")}}}});
  const json plan = desk.write("POST", "/alert-rules/test?source=probe", body);
  EXPECT_EQ(plan["action"], "opened");
  EXPECT_EQ(plan["alerts"][0]["labels"], json::parse(R"({"alertname": "Shop fails", "site": "eu",
      "integration": "probe", "severity": "critical", "team": "web"})"));
  EXPECT_EQ(send_event(desk, "Probe", body, 1), "opened");
  EXPECT_EQ(resolve_key(desk, "7"), "unmatched") << "each source has keys of its own";
  body["state"] = "up";
  EXPECT_EQ(send_event(desk, "probe", body, 2), "updated");
  const api::Answer other = desk.call("POST", "/alerts/probe", {{"title", "Shop"}});
  EXPECT_EQ(other.status, 400);
  EXPECT_THAT(other.reply.body, HasSubstr("no value for ${check.name} fails, ${text}"));
  desk.write("DELETE", "//config/incident/sources/probe", {});
  EXPECT_EQ(desk.call("POST", "/alerts/probe", body).status, 404);
}

TEST(AlertSources, ADeclaredSourceReplacesAShippedOne) {
  Desk desk;
  const node::HttpReply applied = desk.post("/apply", R"(sources:
  zabbix:
    title: ${host_name} has a problem
    severity: 1
    status: {from: "${ok}", map: {true: resolved, false: firing}}
)");
  ASSERT_EQ(applied.status, 200) << applied.body;
  send_event(desk, "zabbix", {{"host_name", "db-1"}, {"ok", false}});
  const SeenIncident incident = desk.only();
  EXPECT_EQ(std::tie(incident.title, incident.severity), std::tuple("db-1 has a problem", "1"));
  EXPECT_EQ(send_event(desk, "zabbix", {{"host_name", "db-1"}, {"ok", true}}), "updated");
}

TEST(AlertSources, ThatCannotWorkAreRefusedWithThePathOfTheMistake) {
  Desk desk;
  const std::pair<const char*, const char*> cases[] = {
      {R"("a": {"key": "${id}"})", "a.title: is missing"},
      {R"("a": {"title": "t", "severty": "1"})", "a.severty: unknown key"},
      {R"("a": {"title": ["t", "${name"]})", "a.title[1]: expected placeholders"},
      {R"("a": {"title": "${}"})", "a.title: expected placeholders"},
      {R"("a": {"title": "t", "key": "{{ .id }}"})", "a.key: expected placeholders"},
      {R"("a": {"title": "t", "key": "$.id"})", "a.key: expected placeholders"},
      {R"("a": {"title": "t", "key": "check.id"})", "a.key: expected a placeholder"},
      {R"("a": {"title": "$name"})", "a.title: expected placeholders"},
      {R"("a": {"title": "${items[0].name}"})", "a.title: expected placeholders"},
      {R"("a": {"title": {"map": {}}})", "a.title.from: "},
      {R"("a": {"title": []})", "a.title: "},
      {R"("a": {"title": "t", "status": "state"})", "a.status: expected firing"},
      {R"("a": {"title": "t", "status": {"from": "${s}", "map": {"up": "ok"}}})",
       "a.status.map.up: expected firing"},
      {R"("a": {"title": "t", "labels_from": "tags"})", "a.labels_from: expected one placeholder"},
      {R"("pagerduty": {"title": "t"})", "pagerduty: this name is reserved"},
      {R"("a/b": {"title": "t"})", "a/b"}};
  for (const auto& [source, cause] : cases) {
    const node::HttpReply reply =
        desk.post("/apply", std::string(R"({"sources": {)") + source + "}}");
    EXPECT_EQ(reply.status, 400) << source;
    EXPECT_THAT(reply.body, AllOf(HasSubstr("$.sources"), HasSubstr(cause)));
  }
  EXPECT_EQ(desk.call("GET", "//config/incident/sources/a").status, 404);
}

TEST(AlertSources, ASendersTextStaysTextInSlackAndInThePostmortem) {
  Desk desk;
  const std::string text = "<!channel> <@U2> [a](http://b.test)";
  send_event(desk, "generic",
             {{"title", text},
              {"description", text},
              {"severity", text},
              {"url", "https://a.test/|><!channel>"},
              {"labels", {{text, text}, {"integration", "grafana"}}}});
  desk.command("lead me");
  const SeenIncident incident = desk.only();
  EXPECT_EQ(incident.mentions("integration=generic"), 1);
  EXPECT_THAT(desk.exported("", incident.channel),
              AllOf(HasSubstr(R"(as firing: \<!channel\> \<@U2\> \[a\](http://b.test))"),
                    Not(HasSubstr(" [a]("))));
  ASSERT_THAT(desk.slack.messages(incident.channel), Not(IsEmpty()));
  for (const auto& message : desk.slack.messages(incident.channel)) {
    EXPECT_THAT(message.blocks, AllOf(Not(HasSubstr("<!channel>")), Not(HasSubstr("<@U2>"))));
  }
}

}  // namespace
}  // namespace tests::alerts
