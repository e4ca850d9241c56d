// A later release may store keys and values that this one does not know. Pages must still arrive.
#include "slack/features.h"
#include "tests/node/replica/paging/unchecked_store.h"

namespace tests::paging {
namespace {

std::vector<std::string> pages_with_stored(const char* values) {
  Pager team;
  store_unchecked(team, values);
  team.fire();
  team.wait(70s);
  return team.received();
}

TEST(StoredValues, APolicyKeepsTheStepsThatAreUnderstood) {
  EXPECT_THAT(pages_with_stored(R"({"policies/checkout": {"team": "db", "repeat": "forever",
      "steps": [{"notify": [{"room": "ops"}]},
                {"notify": [{"room": "ops"}, {"person": "U2", "urgency": "high"}], "wait": "1m"},
                {"notify": [{"person": "U1"}], "if": "night"}]}})"),
              ElementsAre("ntfy bob", "ntfy ann"));
}

TEST(StoredValues, APersonKeepsTheContactsThatAreUnderstood) {
  EXPECT_THAT(pages_with_stored(R"({"people/U1": {"name": "Ann",
      "contacts": [{"pigeon": "loft-7"}, {"ntfy": "phone", "urgent_only": true}]}})"),
              ElementsAre("ntfy phone", "ntfy bob"));
}

TEST(StoredValues, AScheduleKeepsItsRotation) {
  EXPECT_THAT(pages_with_stored(R"({
      "policies/checkout": {"steps": [{"notify": [{"schedule": "primary"}]}]},
      "schedules/primary": {"team": "db",
        "layers": [{"start": "2001-01-01", "period": {"weeks": 1}, "participants": ["U2"], "id": 1},
                   {"start": "2001-01-01", "period": {"quarters": 1}, "participants": ["U1"]}],
        "overrides": [{"user": {"handle": "ann"}, "start": "2001-01-01T00:00:00Z",
                       "end": "2099-01-01T00:00:00Z"}]}})"),
              ElementsAre("ntfy bob"));
}

TEST(StoredValues, RulesStillPageAndIgnoreNothingThatTheyMightNotMean) {
  EXPECT_THAT(pages_with_stored(R"({"alerts": {"defaults": {}, "rules": [
      {"ignore": true, "unless": {"severity": "critical"}},
      {"match": {"service": {"regex": "db-.*"}}},
      "a rule in another notation",
      {"match": {"severity": "critical"}, "page": "checkout", "service": "shop"}]}})"),
              ElementsAre("ntfy ann", "ntfy bob"));
}

TEST(StoredValues, SeveritiesAndPlaybooksStillPage) {
  EXPECT_THAT(pages_with_stored(R"({"alerts": {}, "settings": {"theme": "dark",
      "severities": [{"name": "1", "label": "SEV1", "page": "checkout", "color": "red"}]}})"),
              ElementsAre("ntfy ann", "ntfy bob"));
  EXPECT_THAT(pages_with_stored(R"({"alerts": {},
      "playbooks/outage": {"severities": ["1"], "page": "checkout", "owner": "db"}})"),
              ElementsAre("ntfy ann", "ntfy bob"));
}

TEST(StoredValues, SourcesAndHeartbeatsStillAlert) {
  Pager team;
  store_unchecked(team, R"({
      "sources/cron": {"title": "${job}", "severity": "critical", "service": "shop"},
      "heartbeats/backup": {"every": "1m", "grace": "1s", "severity": "critical", "team": "db"}})");
  EXPECT_EQ(team.post_alerts(R"({"job": "Report"})", 0, "cron").status, 200);
  team.wait(3min);
  EXPECT_THAT(team.incidents(), SizeIs(2));
  EXPECT_THAT(team.received(), Contains("ntfy ann"));
}

TEST(StoredValues, InputStaysStrict) {
  Pager team;
  const auto answer =
      team.call("POST", "//apply",
                R"({"policies": {"a": {"steps": [{"notify": [{"person": "U1"}]}], "x": 1}}})");
  EXPECT_EQ(answer.status, 400);
  EXPECT_THAT(answer.reply.body, HasSubstr("$.policies.a.x: unknown key"));
}

TEST(StoredValues, DurationsAreStoredInUnitsThatEveryReleaseReads) {
  const json file = json::parse(R"({
      "policies": {"checkout": {"steps": [{"notify": [{"person": "U1"}], "wait": "10 mins"}],
                                "ack_timeout": "90m"}},
      "heartbeats": {"backup": {"every": "1 week", "labels": {"every": "1w"}}}})");
  Pager team(file);
  const json policy = team.read("//config/incident/policies/checkout")["value"];
  EXPECT_EQ(policy["steps"][0]["wait"], "10m");
  EXPECT_EQ(policy["ack_timeout"], "90m");
  EXPECT_EQ(team.read("//config/incident/heartbeats/backup")["value"],
            json::parse(R"({"every": "7d", "labels": {"every": "1w"}})"));
  EXPECT_THAT(team.apply(file).at("changes"), IsEmpty());
  const json set =
      team.write("PUT", "//config/incident/heartbeats/a", {{"value", {{"every", "2hrs"}}}});
  EXPECT_EQ(set["value"]["every"], "2h");
}

TEST(StoredValues, DoctorNamesEverySkippedPartOnEveryPageOfKeys) {
  json people;
  for (int i = 100; i < 350; ++i) people["U" + std::to_string(i)] = json::object();
  Pager team(json{{"people", people}});
  store_unchecked(team, R"({"policies/checkout": {"tier": "db",
      "steps": [{"notify": [{"person": "U1"}], "wait": "until dawn"}]}})");
  std::string report;
  for (const slack::HealthCheck& check : slack::app_hooks().health_checks) {
    const auto get = [&](const std::string& path) { return team.call("GET", '/' + path).body; };
    for (const slack::Finding& finding : check.run(get)) {
      if (finding.code == "skipped-setting" && finding.is_problem) report += finding.message;
    }
  }
  EXPECT_THAT(report, AllOf(HasSubstr("incident/policies/checkout"), HasSubstr("$.tier: unknown"),
                            HasSubstr("$.steps[0].wait: expected"), Not(HasSubstr("people"))));
}

TEST(StoredValues, AZoneThatThisPeerLacksIsAProblem) {
  Pager team;
  store_unchecked(team, R"({"schedules/primary": {"zone": "US/Gone", "layers":
      [{"start": "2026-09-21T09:00", "period": {"weeks": 1}, "participants": ["U1"]}]}})");
  const json warnings = team.read("/on-call/warnings")["warnings"];
  const auto found =
      std::ranges::find_if(warnings, [](const json& one) { return one["code"] == "unknown-zone"; });
  ASSERT_NE(found, warnings.end());
  EXPECT_EQ(found->at("urgent"), true);
  EXPECT_THAT(found->dump(), AllOf(HasSubstr("US/Gone"), HasSubstr("tzdata-legacy")));
}

}  // namespace
}  // namespace tests::paging
