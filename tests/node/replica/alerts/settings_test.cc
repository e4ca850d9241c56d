// Settings that cannot work are refused or warned of, and rules can be tried.
#include "tests/node/replica/alerts/desk.h"

namespace tests::alerts {
namespace {

node::HttpReply apply_rules(Desk& desk, const std::string& rules) {
  return desk.post("/apply", R"({"alerts": {"rules": [)" + rules + "]}}");
}

TEST(AlertSettings, ThatCannotWorkAreRefused) {
  Desk desk;
  const std::pair<const char*, const char*> cases[] = {
      {R"({"match": {"team": "sec.*|trust"}, "private": true, "lead": "U1"})",
       "looks like a regular expression"},
      {R"({"match": {"team=~": "sec"}, "private": true, "lead": "U1"})", "plain name of a label"},
      {R"({"match": {"team": "sec.*"}, "private": true, "lead": "U1"})", "regular expression"},
      {R"({"match": {"env": "dev|test"}, "ignore": true})", "looks like a regular expression"},
      {R"({"match": {"team": "sec"}, "private": null})", "private: expected true or false"},
      {R"({"match": null, "ignore": true})", "rules[0].match: expected labels, found null"},
      {R"({"match": {"env": "dev", "env": "staging"}, "ignore": true})", "the key appears twice"}};
  for (const auto& [rule, reason] : cases) {
    const node::HttpReply applied = apply_rules(desk, rule);
    EXPECT_EQ(applied.status, 400) << rule;
    EXPECT_THAT(applied.body, HasSubstr(reason));
    const api::Answer set = desk.call("PUT", "//config/incident/alerts",
                                      std::string(R"({"value": {"rules": [)") + rule + "]}}");
    EXPECT_EQ(set.status, 400) << rule;
    EXPECT_THAT(set.reply.body, HasSubstr(reason));
  }
  EXPECT_EQ(desk.call("GET", "//config/incident/alerts").status, 404);
}

TEST(AlertSettings, ThatLookMistakenGetAWarning) {
  Desk desk;
  const std::pair<const char*, const char*> cases[] = {
      {R"({"ignore": true})", "ignores every alert"},
      {R"({"match": {"team": "*"}},
          {"match": {"team": "security"}, "private": true, "lead": "U1", "severity": 1})",
       "rules[1]: this rule only makes alerts private"},
      {R"({"match": {"team": "*"}}, {"match": {"team": "security"}, "severity": 1})",
       "rules[1]: this rule never applies"}};
  for (const auto& [rule, reason] : cases) {
    const node::HttpReply applied = apply_rules(desk, rule);
    EXPECT_EQ(applied.status, 200) << applied.body;
    EXPECT_THAT(json::parse(applied.body)["warnings"].dump(), HasSubstr(reason));
  }
  const node::HttpReply sound = apply_rules(desk, R"({"match": {"env": "prod"}},
      {"match": {"team": ["sec*", "trust"]}, "private": true, "lead": "U1"})");
  EXPECT_THAT(json::parse(sound.body)["warnings"], IsEmpty());
}

TEST(AlertSettings, UnderAnUnknownKeyGetASuggestion) {
  Desk desk;
  const auto warnings = [&](const std::string& key) {
    return desk.write("PUT", "//config/" + key, R"({"value": {}})")["warnings"].dump();
  };
  EXPECT_THAT(warnings("incident/setings"), HasSubstr("did you mean incident/settings?"));
  EXPECT_THAT(warnings("incident/playbook/db"), HasSubstr("did you mean incident/playbooks/db?"));
  EXPECT_EQ(warnings("incident/settings"), "null");
  EXPECT_EQ(warnings("my/own"), "null");
}

TEST(AlertSettings, MayBeYaml) {
  Desk desk;
  const node::HttpReply reply = desk.post("/apply", R"(# Ours
alerts:
  rules:
    - match: {team: [db, "data*"]}
      severity: 2
)");
  ASSERT_EQ(reply.status, 200) << reply.body;
  desk.deliver({desk.alert("db-1", {{"team", "database"}})});
  EXPECT_EQ(desk.only().severity, "2");
}

TEST(ApiAlertRules, ADryRunShowsTheRuleAndTheResultAndStoresNothing) {
  Desk desk;
  apply_rules(desk, R"({"match": {"env": "dev"}, "ignore": true},
      {"match": {"team": "sec*"}, "private": true, "lead": "U1", "severity": 1})");
  desk.run();
  const json alert = desk.alert("vault-1", {{"team", "security"}});
  const auto try_out = [&](const json& one) {
    return desk.write("POST", "/alert-rules/test", {{"groupKey", "checkout"}, {"alerts", {one}}});
  };
  const json before = desk.get("/status");
  json plan = try_out(alert);
  EXPECT_EQ(plan["action"], "opened");
  EXPECT_EQ(plan["alerts"][0], json::parse(R"({"name": "HighErrorRate on vault-1",
      "status": "firing", "rule": 1, "ignore": false, "severity": "SEV1", "lead": "U1", "roles": {},
      "service": null, "urgent": true,
      "playbook": null, "page": null, "private": true, "workspace": "default", "problems":
      ["It is urgent, and no rule or severity pages for it. Nobody is paged"],
      "labels": {"alertname": "HighErrorRate", "instance": "vault-1", "team": "security"}})"));
  EXPECT_EQ(try_out(desk.alert("web-1", {{"env", "dev"}}))["action"], "ignored");
  EXPECT_EQ(try_out(desk.ended(alert))["action"], "unmatched");
  EXPECT_EQ(desk.get("/status")["state_hash"], before["state_hash"]);
  desk.configure("playbooks/major", R"({"severities": ["SEV1"], "tasks": ["call the CTO"]})");
  EXPECT_EQ(try_out(alert)["alerts"][0]["playbook"], "major");
  EXPECT_EQ(desk.get("/status")["counters"]["alerts_fired"], 0);
  desk.deliver({alert});
  EXPECT_EQ(try_out(alert)["action"], "repeated");
}

TEST(ApiAlertRules, ADryRunCanTryUnsavedRulesButADeliveryCannot) {
  Desk desk;
  apply_rules(desk, R"({"match": {"env": "dev"}, "severity": 2})");
  json body{{"groupKey", "checkout"}, {"alerts", {desk.alert("web-1", {{"env", "dev"}})}}};
  body["try"] = json::parse(R"({"rules": [{"match": null}]})");
  const api::Answer invalid = desk.call("POST", "/alert-rules/test", body);
  EXPECT_EQ(invalid.status, 400);
  EXPECT_THAT(invalid.reply.body, HasSubstr("rules[0].match: expected labels"));
  body["try"] = json::parse(R"({"rules": [{"match": {"env": "dev"}, "ignore": true}]})");
  EXPECT_EQ(desk.write("POST", "/alert-rules/test", body)["action"], "ignored");
  EXPECT_EQ(desk.post_alerts(body.dump()).status, 200);
  EXPECT_EQ(desk.only().severity, "2");
}

}  // namespace
}  // namespace tests::alerts
