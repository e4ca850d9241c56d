// An imported account wakes the same people, or the report says why not.
#include "tests/node/migrate/imported.h"
#include "tests/node/replica/services/shop.h"

namespace tests::migrate {
namespace {

void expect_in_report(const node::migrate::Migration& result,
                      std::initializer_list<const char*> texts) {
  for (const char* text : texts) EXPECT_THAT(result.report, testing::HasSubstr(text));
}

// Applies the file, and returns the policy that the body would page, or null.
json paged_by(const Imported& got, const std::string& service, const std::string& source,
              const json& body) {
  paging::Shop team(got.file.dump());
  team.token_for("imported", service);
  return team.write("POST", "/alert-rules/test?token=imported&source=" + source,
                    body)["alerts"][0]["page"];
}

// Alerts of the team Ops that meet the condition page U2, and the others nobody.
void load_opsgenie(FakeApi& api, const std::string& condition) {
  api.load(R"({"/v2/teams": [{"id": "T", "name": "Ops"}], "/v2/teams/T": {"data": {}},
    "/v2/escalations": [{"id": "E", "name": "Main",
      "rules": [{"recipient": {"type": "user", "id": "U2"}}]}],
    "/v2/teams/T/routing-rules": [{"isDefault": true, "notify": {"type": "none"}},
      {"notify": {"type": "escalation", "id": "E"}, "criteria": {"conditions": [)" +
           condition + "]}}]}");
}

constexpr const char* kIsP1 =
    R"({"field": "priority", "operation": "equals", "expectedValue": "P1"})";

// The service Shop pages U2, urgently by severity.
void load_pagerduty(FakeApi& api) {
  api.load(R"({"/escalation_policies": [{"id": "E", "name": "Main", "escalation_rules": [
      {"escalation_delay_in_minutes": 5, "targets": [{"id": "U2", "type": "user_reference"}]}]}],
    "/services": [{"id": "V", "name": "Shop", "escalation_policy": {"id": "E"},
      "incident_urgency_rule": {"urgency": "severity_based"}}]})");
}

TEST(MigratedRoutes, ACatchAllSilencesOnlyMinorAlertsAndASourceCanBeAnAddress) {
  FakeApi api(one_rota(Kind::kOpsgenie));
  load_opsgenie(api, R"({"field": "source", "operation": "contains", "expectedValue": "prod"})");
  const Imported got(api);
  EXPECT_EQ(paged_by(got, "ops", "opsgenie", {{"message", "a"}}), "main");
  EXPECT_EQ(paged_by(got, "ops", "opsgenie", {{"message", "a"}, {"priority", "P4"}}), nullptr);
  EXPECT_EQ(paged_by(got, "ops", "opsgenie",
                     {{"message", "a"}, {"priority", "P4"}, {"source", "https://prod.test"}}),
            "main");
}

TEST(MigratedRoutes, AnIntegrationThatChangesOrMutesAlertsIsReported) {
  FakeApi api(one_rota(Kind::kOpsgenie));
  load_opsgenie(api, kIsP1);
  api.load(R"({"/v2/integrations": [{"id": "I", "name": "Cron", "teamId": "T"}],
    "/v2/integrations/I": {"data": {"suppressNotifications": true}},
    "/v2/integrations/I/actions": {"data": {"create": [{"priority": "P1",
      "filter": {"conditions": [{"field": "message"}]}}]}}})");
  Imported got(api);
  EXPECT_EQ(paged_by(got, "ops", "opsgenie", {{"message", "a"}, {"priority", "P5"}}), "main");
  EXPECT_THAT(got.file["services"]["ops"]["routes"].dump(), testing::HasSubstr("|disaster|"));
  expect_in_report(got.result, {"sets the priority", "suppresses", "by a filter"});
}

TEST(MigratedRoutes, EachActionOfOpsgenieThatIsNotTheDefaultIsReported) {
  FakeApi api(one_rota(Kind::kOpsgenie));
  load_opsgenie(api, kIsP1);
  api.load(R"({"/v2/integrations": [{"id": "I", "name": "Cron", "teamId": "T"}],
    "/v2/integrations/I": {"data": {}},
    "/v2/integrations/I/actions": {"data": {"create": [{"alias": "{{alias}}", "note": "{{note}}"}],
      "close": [{"alias": "{{alias}}", "filter": {"conditions": [{"field": "action"}]}}]}}})");
  EXPECT_THAT(Imported(api).result.report, testing::Not(testing::HasSubstr("alias")));
  json& actions = api.objects["/v2/integrations/I/actions"]["data"];
  actions["create"][0].update({{"alias", "{{entity}}"}, {"description", "See the wiki"}});
  actions["close"][0]["filter"]["conditions"][0]["field"] = "message";
  expect_in_report(Imported(api).result,
                   {"sets the alias", "sets the description", "its action close"});
}

TEST(MigratedRoutes, KeepTheirHoursAndPeopleKeepTheirCalls) {
  FakeApi api(one_rota(Kind::kOpsgenie));
  load_opsgenie(api, "");
  api.lists["/v2/teams/T/routing-rules"][1].update(json::parse(R"({"timezone": "UTC",
    "timeRestriction": {"type": "time-of-day", "restriction": {"startHour": 9, "endHour": 17}}})"));
  api.load(R"({"/v2/users/U2/notification-rules": [{"id": "A", "actionType": "create-alert"},
      {"id": "B", "actionType": "create-alert"}],
    "/v2/users/U2/notification-rules/A": {"data": {"criteria": {"conditions": [{}]},
      "repeat": {"loopAfter": 2},
      "steps": [{"contact": {"method": "voice", "to": "1-5005550001"}}]}},
    "/v2/users/U2/notification-rules/B": {"data": {"steps": [
      {"contact": {"method": "email", "to": "u2@example.com"}}]}}})");
  Imported got(api);
  ASSERT_EQ(got.file["services"]["ops"]["routes"].size(), 1U);
  EXPECT_EQ(got.file["services"]["ops"]["routes"][0]["hours"]["periods"][0]["to"], "17:00");
  EXPECT_THAT(got.file["people"]["u2"]["contacts"].get<std::vector<json>>(),
              testing::IsSupersetOf(json::parse(R"([{"email": "u2@example.com"},
    {"voice": "+15005550001"}, {"voice": "+15005550001", "after": "4m"}])")
                                        .get<std::vector<json>>()));
  expect_in_report(got.result, {"central notification templates"});
}

TEST(MigratedRoutes, OfPagerDutyMayMissDetailsAndItsOtherRulesAreReported) {
  FakeApi api(one_rota(Kind::kLayers));
  load_pagerduty(api);
  api.load(R"({"/event_orchestrations": [{"id": "O", "name": "Global"}],
    "/event_orchestrations/O/router": {"orchestration_path": {
      "catch_all": {"actions": {"route_to": "unrouted"}},
      "sets": [{"rules": [{"actions": {"route_to": "V"}, "conditions": [
        {"expression": "event.custom_details.host matches regex 'db\\\\d+'"}]}]}]}}})");
  api.lists["/services"][0].update(json::parse(R"({
    "alert_grouping_parameters": {"type": "content_based", "config": {"fields": ["source"]}},
    "auto_pause_notifications_parameters": {"enabled": true, "timeout": 120}})"));
  Imported got(api);
  EXPECT_EQ(
      got.file["services"]["global"]["routes"],
      json::parse(R"([{"match": {"host": {"regex": ".*(?:db\\d+).*"}}, "service": "shop"}])"));
  EXPECT_EQ(got.file["services"]["shop"]["group_by"], json{"source"});
  expect_in_report(got.result, {"delay: 2m", "so a warning is quiet"});
  for (const char* rules :
       {R"({"/services/V/rules": [{"id": "R"}]})", R"({"/event_orchestrations/services/V":
    {"orchestration_path": {"catch_all": {"actions": {"severity": "critical"}}}}})"}) {
    api.lists.erase("/services/V/rules");
    api.load(rules);
    expect_in_report(api.migrate("2026-09-21", 1).value(), {"event rules, which can change"});
  }
}

TEST(MigratedRoutes, OfOnCallReadTopLevelFieldsAndNeedNoPersonalRules) {
  FakeApi api(one_rota(Kind::kWeb));
  api.statuses["/api/v1/personal_notification_rules"] = 403;
  api.load(
      R"({"/api/v1/escalation_chains": [{"id": "E", "name": "Main"}, {"id": "F", "name": "Rest"}],
    "/api/v1/escalation_policies": [{"escalation_chain_id": "E", "type": "wait", "duration": null},
      {"escalation_chain_id": "E", "type": "notify_persons", "persons_to_notify": ["U0"]},
      {"escalation_chain_id": "F", "type": "notify_persons", "persons_to_notify": ["U1"]}],
    "/api/v1/integrations": [{"id": "I", "name": "Prod", "type": "webhook",
      "templates": {"resolve_signal": "{{ payload.done }}"}}],
    "/api/v1/routes": [{"id": "R", "integration_id": "I", "routing_type": "jinja2",
        "routing_regex": "{{ payload.team == 'db' }}", "escalation_chain_id": "E"},
      {"integration_id": "I", "is_the_last_route": true, "escalation_chain_id": "F"}],
    "/api/v1/alert_groups": [{"integration_id": "I", "route_id": "R",
      "created_at": "2026-09-20T10:00:00Z",
      "last_alert": {"payload": {"alert_uid": "u", "team": "db"}}}]})");
  Imported got(api);
  EXPECT_EQ(got.file["policies"]["main"]["delay"], "5m");
  expect_in_report(got.result, {"notification rules (HTTP 403)", "the type \"webhook\"",
                                "resolve_signal", "1 of 1 recent alerts"});
}

TEST(MigratedFields, AnUnknownOneIsReportedWithoutItsValue) {
  FakeApi api(one_rota(Kind::kLayers));
  load_pagerduty(api);
  api.lists["/services"][0]["incident_urgency_rule"]["on_holidays"] = kOldKey;
  api.lists["/services"][0].update({{"html_url", "a"}, {"later_and_unset", nullptr}});
  const std::string report = Imported(api).result.report;
  EXPECT_THAT(
      report,
      testing::HasSubstr(
          "The field services.incident_urgency_rule.on_holidays is not carried over (\"Shop\""));
  EXPECT_EQ(report.find("The field"), report.rfind("The field")) << report;
}

TEST(MigratedAlerts, OneThatWouldNowWakeNobodyFailsTheImport) {
  FakeApi api(one_rota(Kind::kOpsgenie));
  load_opsgenie(api, kIsP1);
  const auto add = [&](const std::string& id, const char* priority, const char* user) {
    api.lists["/v2/alerts"].push_back(
        {{"id", id}, {"createdAt", "2026-09-20T10:00:00.1Z"}, {"ownerTeamId", "T"}});
    api.objects["/v2/alerts/" + id]["data"] = {{"message", id}, {"priority", priority}};
    api.lists["/v2/alerts/" + id + "/recipients"].push_back({{"user", {{"id", user}}}});
    return api.migrate("2026-09-21", 1).value();
  };
  expect_in_report(add("Same", "P1", "U2"), {"1 of 1 recent alerts"});
  EXPECT_TRUE(add("Other", "P1", "U3").is_proven);
  const auto result = add("Lost", "P4", "U2");
  EXPECT_FALSE(result.is_proven);
  expect_in_report(result,
                   {"Opsgenie notified u3; Muster would notify u2",
                    "Opsgenie notified u2; Muster would notify nobody", "1 of 3 recent alerts"});
}

TEST(MigratedAlerts, ADifferenceInUrgencyIsReported) {
  FakeApi api(one_rota(Kind::kLayers));
  load_pagerduty(api);
  api.load(R"({"/incidents": [{"id": "N", "title": "Disk", "urgency": "high",
      "created_at": "2026-09-20T10:00:00Z", "service": {"id": "V"}}],
    "/incidents/N/alerts": [{"severity": "error",
      "body": {"details": {"firing": "Labels:\n - severity = warning\nAnnotations:\n"}}}],
    "/incidents/N/log_entries": [{"type": "notify_log_entry", "user": {"id": "U2"}}]})");
  const auto result = api.migrate("2026-09-21", 1).value();
  EXPECT_FALSE(result.is_proven);
  expect_in_report(result, {"differs:\n  PagerDuty gave it high urgency; Muster would not ring"});
  api.lists["/incidents"].push_back({{"id", "M"}});
  api.statuses["/incidents/M/log_entries"] = 500;
  expect_in_report(api.migrate("2026-09-21", 1).value(),
                   {"left out: cannot read /incidents/M/log_entries", "0 of 1 recent alerts"});
  api.statuses["/incidents"] = 500;
  expect_in_report(api.migrate("2026-09-21", 1).value(), {"No recent alerts were compared"});
}

}  // namespace
}  // namespace tests::migrate
