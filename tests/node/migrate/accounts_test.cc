// People, teams, policies, services and heartbeats of each product, and the notes on the rest.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/base/json/json_file.h"
#include "slack/domain/oncall/service_keys.h"
#include "tests/node/migrate/fake_api.h"
#include "tests/node/migrate/imported.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::migrate {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

TEST(MigratedAccount, OfPagerDutyHasPeopleAndPolicies) {
  FakeApi api(one_rota(Kind::kLayers));
  api.load(
      R"({"/users": [{"id": "A", "name": "Ann Lee", "email": "Ann.Lee@example.com",
      "time_zone": "Europe/London",
      "contact_methods": [{"id": "c1", "type": "sms_contact_method", "country_code": 44,
      "address": "7700900123"},
      {"id": "c2", "type": "push_notification_contact_method", "address": "device"},
      {"id": "c3", "type": "phone_contact_method", "country_code": 1, "address": "5005550001"}]}],
    "/users/A/notification_rules": [
      {"urgency": "high", "start_delay_in_minutes": 0, "contact_method": {"id": "c2"}},
      {"urgency": "high", "start_delay_in_minutes": 5, "contact_method": {"id": "c3"}},
      {"urgency": "low", "start_delay_in_minutes": 9, "contact_method": {"id": "c1"}}],
    "/teams": [{"id": "T", "name": "Café & Co"}],
    "/teams/T/members": [{"user": {"id": "A"}, "role": "manager"}, {"user": {"id": "U0"},
      "role": "responder"}],
    "/escalation_policies": [{"id": "E", "name": "S1", "num_loops": 2, "teams": [{"id": "T"}],
      "escalation_rules": [
      {"escalation_delay_in_minutes": 5, "targets": [{"id": "S1", "type": "schedule_reference"}]},
      {"escalation_delay_in_minutes": 30,
      "escalation_rule_assignment_strategy": {"type": "round_robin"},
       "targets": [{"id": "A", "type": "user_reference"}, {"id": "U1",
      "type": "user_reference"}]}]}]})");
  Imported got(api);
  EXPECT_EQ(got.file["people"]["ann-lee"],
            json::parse(R"({"name": "Ann Lee", "email": "Ann.Lee@example.com",
      "zone": "Europe/London", "contacts": [{"sms": "+447700900123"}, {"voice": "+15005550001",
      "after": "5m"},
      {"sms": "+447700900123", "after": "9m", "urgent_only": false}]})"));
  EXPECT_EQ(got.file["teams"]["cafe-co"],
            json::parse(R"({"name": "Café & Co", "managers": ["ann-lee"], "members": ["u0"]})"));
  EXPECT_EQ(got.file["policies"]["s1-policy"],
            json::parse(R"({"team": "cafe-co", "repeat": 2, "steps": [
      {"notify": [{"schedule": "s1"}], "wait": "5m"},
      {"notify": [{"person": "ann-lee"}, {"person": "u1"}], "take_turns": true,
      "wait": "30m"}]})"));
  EXPECT_THAT(got.result.report, HasSubstr("people: ann-lee\n    The product's own app"));
}

TEST(MigratedAccount, OfPagerDutyHasServicesAndRoutes) {
  FakeApi api(one_rota(Kind::kLayers));
  api.load(R"({"/escalation_policies": [{"id": "E", "name": "Main", "escalation_rules": [
      {"escalation_delay_in_minutes": 5, "targets": [{"id": "S1",
      "type": "schedule_reference"}]}]}],
    "/services": [{"id": "V", "name": "Shop", "escalation_policy": {"id": "E"},
      "acknowledgement_timeout": 1800,
      "incident_urgency_rule": {"type": "use_support_hours",
      "during_support_hours": {"urgency": "severity_based"},
        "outside_support_hours": {"urgency": "low"}},
      "support_hours": {"time_zone": "UTC", "days_of_week": [1, 7], "start_time": "09:00:00",
      "end_time": "17:00:00"},
      "integrations": [{"id": "I", "type": "events_api_v2_inbound_integration",
      "integration_key": "0123456789abcdef0123456789abcdef"},
        {"id": "J", "type": "generic_email_inbound_integration", "name": "Mail"}]}],
    "/event_orchestrations": [{"id": "O", "name": "Global"}],
    "/event_orchestrations/O/router": {"orchestration_path": {"catch_all": {"actions": {"route_to":
      "unrouted"}}, "sets": [{"rules": [
      {"actions": {"route_to": "V"},
      "conditions": [{"expression":
      "event.source matches 'db' and not event.summary matches part 'test'"}]},
      {"label": "At night", "actions": {"route_to": "V"},
      "conditions": [{"expression": "now in Mon 00:00:00 to 06:00:00 UTC"}]}]}]}},
    "/maintenance_windows": [{"id": "M", "description": "Upgrade", "services": [{"id": "V"}],
      "start_time": "2026-09-25T20:00:00Z", "end_time": "2026-09-25T22:00:00Z"}]})");
  api.statuses["/rulesets"] = 403;
  Imported got(api);
  const json& shop = got.file["services"]["shop"];
  EXPECT_EQ(shop["keys"], json::array({slack::oncall::hash_of_service_key(kOldKey)}));
  EXPECT_EQ(shop["hours"],
            json::parse(
                R"({"zone": "UTC", "days": ["mon", "sun"], "from": "09:00", "to": "17:00",
      "hold_urgent": true})"));
  EXPECT_EQ(got.file["policies"]["main"]["ack_timeout"], "30m");
  // The catch-all would silence the alerts of the route that is left out.
  EXPECT_EQ(
      got.file["services"]["global"]["routes"],
      json::parse(
          R"([{"match": {"source": "db", "alertname": {"not": "*test*"}}, "service": "shop"}])"));
  EXPECT_EQ(got.file["maintenance"]["upgrade"]["services"], json::array({"shop"}));
  EXPECT_THAT(got.result.report, AllOf(HasSubstr("At night"), HasSubstr("catch-all"),
                                       HasSubstr("Mail"), HasSubstr("rulesets (HTTP 403)")));
}

TEST(MigratedAccount, OfOpsgenieHasAbsoluteDelaysRoutesAndHeartbeats) {
  FakeApi api(one_rota(Kind::kOpsgenie));
  api.load(
      R"({"/v2/users/U0/contacts": [{"method": "sms", "to": "1-5005550001",
      "status": {"enabled": true}}],
    "/v2/users/U0/notification-rules": [{"id": "N", "actionType": "create-alert", "enabled": true}],
    "/v2/users/U0/notification-rules/N": {"data": {"steps": [{"contact": {"method": "mobile",
      "to": "x"}},
      {"contact": {"method": "voice", "to": "1-5005550001"}, "sendAfter": {"timeAmount": 3,
      "timeUnit": "minutes"}}]}},
    "/v2/teams": [{"id": "T", "name": "Ops"}],
    "/v2/teams/T": {"data": {"members": [{"user": {"id": "U2"}, "role": "admin"},
      {"user": {"id": "U3"}, "role": "user"}]}},
    "/v2/escalations": [{"id": "E", "name": "Ops_escalation", "repeat": {"waitInterval": 10,
      "count": 1}, "rules": [
      {"notifyType": "all", "delay": {"timeAmount": 15, "timeUnit": "minutes"},
      "recipient": {"type": "team", "id": "T"}},
      {"notifyType": "default", "delay": {"timeAmount": 1, "timeUnit": "minutes"},
      "recipient": {"type": "schedule", "id": "S1"}},
      {"notifyType": "next", "delay": {"timeAmount": 5, "timeUnit": "minutes"},
      "recipient": {"type": "schedule", "id": "S1"}},
      {"notifyType": "admins", "delay": {"timeAmount": 5, "timeUnit": "minutes"},
      "recipient": {"type": "team", "id": "T"}}]}],
    "/v2/teams/T/routing-rules": [{"isDefault": true, "criteria": {"type": "match-all"},
      "notify": {"type": "escalation", "id": "E"}},
      {"order": 0, "notify": {"type": "none"}, "criteria": {"type": "match-any-condition",
      "conditions": [
        {"field": "priority", "operation": "equals", "expectedValue": "P5"},
        {"field": "tags", "operation": "contains", "expectedValue": "env:prod", "not": true}]}}],
    "/v2/integrations": [{"id": "I", "name": "Prometheus", "enabled": true, "teamId": "T"}],
    "/v2/integrations/I": {"data": {"name": "Prometheus"}},
      "/v2/integrations/I/actions": {"data": {"ignore": []}},
    "/v2/heartbeats": {"data": {"heartbeats": [{"name": "Nightly.Backup", "interval": 1,
      "intervalUnit": "days",
      "enabled": true, "alertPriority": "P2", "ownerTeam": {"id": "T"}}]}}})");
  Imported got(api);
  EXPECT_EQ(got.file["people"]["u0"]["contacts"],
            json::parse(R"([{"sms": "+15005550001"}, {"voice": "+15005550001", "after": "3m"}])"));
  EXPECT_EQ(got.file["policies"]["ops_escalation"],
            json::parse(R"({"delay": "1m", "repeat": 1, "steps": [
      {"notify": [{"schedule": "s1"}], "wait": "4m"}, {"notify": [{"next": "s1"},
      {"person": "u2"}], "wait": "10m"},
      {"notify": [{"team": "ops"}], "wait": "11m"}]})"));
  EXPECT_EQ(got.file["services"]["ops"]["policy"], "ops_escalation");
  EXPECT_EQ(got.file["services"]["ops"]["routes"],
            json::parse(R"([{"match": {"severity": "P5"}, "notify": false,
      "confirmed": false},
      {"match": {"env": {"not": "prod"}}, "notify": false,
      "confirmed": false}])"));
  EXPECT_EQ(got.file["heartbeats"]["nightly-backup"],
            json::parse(R"({"every": "1d", "severity": "P2", "service": "ops"})"));
  EXPECT_THAT(got.result.report, AllOf(HasSubstr("confirmed: false"), HasSubstr("Prometheus"),
                                       HasSubstr("/v2/heartbeats/nightly-backup/ping")));
}

TEST(MigratedAccount, OfOnCallHasSlackIdsWaitsAndKeys) {
  FakeApi api(one_rota(Kind::kWeb));
  api.load(
      R"({"/api/v1/users": [{"id": "A", "username": "ann", "slack": {"user_id": "U012AB3CD"},
      "teams": ["T"]}],
    "/api/v1/teams": [{"id": "T", "name": "Ops"}],
    "/api/v1/personal_notification_rules": [{"user_id": "A", "position": 2,
      "type": "notify_by_sms"},
      {"user_id": "A", "position": 0, "type": "wait", "duration": 60}, {"user_id": "A",
      "position": 1, "type": "notify_by_slack"}],
    "/api/v1/escalation_chains": [{"id": "E", "name": "Main"}, {"id": "F", "name": "Empty"}],
    "/api/v1/escalation_policies": [
      {"escalation_chain_id": "E", "position": 0, "type": "notify_on_call_from_schedule",
      "notify_on_call_from_schedule": "S1"},
      {"escalation_chain_id": "E", "position": 1, "type": "notify_persons",
      "persons_to_notify": ["A"]},
      {"escalation_chain_id": "E", "position": 2, "type": "wait", "duration": 300},
      {"escalation_chain_id": "E", "position": 3, "type": "wait", "duration": 60},
      {"escalation_chain_id": "E", "position": 4, "type": "notify_team_members",
      "team_to_notify": "T"},
      {"escalation_chain_id": "E", "position": 5, "type": "notify_whole_channel"},
      {"escalation_chain_id": "E", "position": 6, "type": "wait", "duration": 900},
      {"escalation_chain_id": "E", "position": 7, "type": "repeat_escalation"}],
    "/api/v1/integrations": [{"id": "I", "name": "Prod", "heartbeat": {"link": "x"},
      "link":
      "https://oncall.test/integrations/v1/alertmanager/0123456789abcdef0123456789abcdef/"}],
    "/api/v1/routes": [{"integration_id": "I", "position": 0, "routing_type": "regex",
      "routing_regex": "\"env\": \"(dev|test)\""},
      {"integration_id": "I", "position": 1, "routing_type": "jinja2", "escalation_chain_id": "E",
       "routing_regex": "{{ payload.labels.team == 'db' and payload.commonLabels.tier != \"3\" }}"},
      {"integration_id": "I", "position": 2, "is_the_last_route": true, "escalation_chain_id": "E",
      "slack": {"channel_id": "C012AB3CD"}}]})");
  Imported got(api);
  EXPECT_EQ(got.file["people"]["ann"],
            json::parse(
                R"({"name": "ann", "slack": "U012AB3CD", "contacts": [{"slack": true,
      "after": "1m"}]})"));
  EXPECT_EQ(got.file["policies"], json::parse(R"({"main": {"repeat": 5, "steps": [
      {"notify": [{"schedule": "s1"}, {"person": "ann"}], "wait": "6m"},
      {"notify": [{"team": "ops"}], "wait": "15m"}]}})"));
  const json& prod = got.file["services"]["prod"];
  EXPECT_EQ(prod["routes"],
            json::parse(R"x([{"match": {"env": {"regex": "(dev|test)"}}, "notify": false,
      "confirmed": false},
      {"match": {"team": "db", "tier": {"not": "3"}}, "policy": "main"}])x"));
  EXPECT_EQ(prod["channel"], "C012AB3CD");
  EXPECT_EQ(prod["keys"], json::array({slack::oncall::hash_of_service_key(kOldKey)}));
  EXPECT_THAT(got.result.report,
              AllOf(HasSubstr("no phone number"), HasSubstr("notify_whole_channel"),
                    HasSubstr("policies: empty"), HasSubstr("heartbeat")));
}

TEST(MigratedAccount, HasNoSilentRouteBehindOneThatMayMissItsAlerts) {
  FakeApi api(one_rota(Kind::kWeb));
  api.load(R"({"/api/v1/escalation_chains": [{"id": "E", "name": "Main"}],
    "/api/v1/escalation_policies": [{"escalation_chain_id": "E", "type": "notify_persons",
      "persons_to_notify": ["U0"]}],
    "/api/v1/integrations": [{"id": "I", "name": "Prod"}],
    "/api/v1/routes": [{"integration_id": "I", "routing_regex": "\"receiver\": \"db\"",
      "escalation_chain_id": "E"},
      {"integration_id": "I", "is_the_last_route": true}]})");
  Imported got(api);
  EXPECT_EQ(got.file["services"]["prod"]["policy"], "main");
  EXPECT_EQ(got.file["services"]["prod"]["routes"],
            json::parse(R"([{"match": {"receiver": "db"}, "policy": "main"}])"));
  EXPECT_THAT(got.result.report, AllOf(HasSubstr("Check it during the trial"),
                                       HasSubstr("pages nobody. It is left out")));
}

TEST(MigratedAccount, OnTrialPagesNobodyAndLeavesUserGroupsAlone) {
  FakeApi api(one_rota(Kind::kWeb));
  api.lists["/api/v1/schedules"][0]["slack"] = {{"user_group_id", "S0ONCALL1"}};
  api.load(R"({"/api/v1/escalation_chains": [{"id": "E", "name": "Main"}],
    "/api/v1/escalation_policies": [{"escalation_chain_id": "E", "type": "notify_persons",
      "persons_to_notify": ["U0"]}],
    "/api/v1/integrations": [{"id": "I", "name": "Prod"}],
    "/api/v1/routes": [{"integration_id": "I", "is_the_last_route": true,
      "escalation_chain_id": "E"}]})");
  const crdt::WallTime from(std::chrono::days(20'900));
  for (const bool is_trial : {false, true}) {
    const auto result = node::migrate::migrate(
        api.product, api.fetch(), {{from, from + std::chrono::days(1)}, from, is_trial});
    json file = slack::parse_edited_file(result.value().file).value();
    EXPECT_EQ(file["services"]["prod"].contains("trial"), is_trial);
    EXPECT_EQ(file["schedules"]["s1"].contains("slack_group"), !is_trial);
  }
}

TEST(MigratedAccount, KeepsOddNamesAsTextAndApart) {
  FakeApi api("pagerduty");
  int count = 0;
  for (const std::string& name :
       std::vector<std::string>{"me", "ann", "Ann", "7", "", "日本", "a\nb: [#", "\x1b[2J",
                                std::string(40, 'x') + '1', std::string(40, 'x') + '2'}) {
    ++count;
    api.add_user(std::to_string(count), name + '@' + std::to_string(count) + ".example.com");
    api.lists["/teams"].push_back({{"id", std::to_string(count)}, {"name", name}});
  }
  Imported got(api);
  EXPECT_EQ(got.file["people"].size(), 10U);
  EXPECT_EQ(got.file["teams"].size(), 10U);
  EXPECT_FALSE(got.file["people"].contains("ann"));
  EXPECT_THAT(got.result.file + got.result.report, Not(HasSubstr("\x1b")));
  std::reverse(api.lists["/users"].begin(), api.lists["/users"].end());
  EXPECT_EQ(Imported(api).result.file, got.result.file);
}

TEST(MigratedAccount, IsNotProvenIfAPolicyNamesAScheduleThatTheKeyCannotRead) {
  FakeApi api("pagerduty");
  api.load(R"({"/escalation_policies": [{"id": "E", "name": "Main", "escalation_rules": [
      {"escalation_delay_in_minutes": 5, "targets": [{"id": "HIDDEN",
      "type": "schedule_v3_reference"}]}]}]})");
  const auto result = api.migrate("2026-09-21", 7).value();
  EXPECT_FALSE(result.is_proven);
  EXPECT_THAT(result.report, HasSubstr("HIDDEN"));
}

}  // namespace
}  // namespace tests::migrate
