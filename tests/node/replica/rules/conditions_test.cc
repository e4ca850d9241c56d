// Which conditions an alert meets: a severity has several names, and every private rule counts.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

std::string shop_with_routes(const std::string& routes) {
  return R"({"services": {"shop": {"policy": "checkout", "routes": [)" + routes + "]}}}";
}

// Returns whom an alert with this severity notifies first.
std::vector<std::string> first_for_severity(const std::string& file, const std::string& severity) {
  Shop team(file);
  team.trigger("Disk", severity);
  team.wait(2s);
  return team.news();
}

TEST(SeverityNames, ARouteTakesTheSeverityUnderAnyOfThem) {
  for (const auto& [written, sent] : {std::pair("SEV1", "critical"), std::pair("critical", "sev1"),
                                      std::pair("1", "P1"), std::pair("critical", "Fatal")}) {
    const std::string file =
        shop_with_routes(json{{"match", {{"severity", written}}}, {"policy", "managers"}}.dump());
    EXPECT_THAT(first_for_severity(file, sent), ElementsAre("ntfy cy")) << written << ' ' << sent;
  }
  const std::string others =
      shop_with_routes(R"({"match": {"severity": {"not": "SEV1"}}, "policy": "managers"})");
  EXPECT_THAT(first_for_severity(others, "critical"), ElementsAre("ntfy ann"));
  EXPECT_THAT(first_for_severity(others, "error"), ElementsAre("ntfy cy"));
}

TEST(SeverityNames, ARouteThatClosesAlertsTakesThemToo) {
  const std::string file = shop_with_routes(
      R"({"match": {"severity": "SEV1"}, "policy": "managers", "close_after": "24h"})");
  EXPECT_THAT(first_for_severity(file, "critical"), ElementsAre("ntfy cy"));
}

TEST(SeverityNames, ARouteBeforeOneThatSilencesTheRestStillPages) {
  const std::string file = shop_with_routes(
      R"({"match": {"severity": "SEV1"}, "policy": "managers"}, {"match": {}, "notify": false})");
  EXPECT_THAT(first_for_severity(file, "critical"), ElementsAre("ntfy cy"));
}

TEST(SeverityNames, ARouteSeesTheSeverityThatARuleHasGiven) {
  json file =
      json::parse(shop_with_routes(R"({"match": {"severity": "critical"}, "policy": "managers"})"));
  file["alerts"]["rules"] = json::parse(R"([{"match": {"severity": "red"}, "severity": "SEV1"}])");
  EXPECT_THAT(first_for_severity(file.dump(), "red"), ElementsAre("ntfy cy"));
}

TEST(SeverityNames, ARuleTakesTheSeverityUnderAnyOfThem) {
  Pager team(json::parse(R"({"alerts": {"rules": [
      {"match": {"severity": "SEV1"}, "page": "checkout", "lead": "U2"}, {"notify": false}]}})"));
  const json tried =
      team.write("POST", "/alert-rules/test",
                 {{"groupKey", "g"}, {"alerts", {team.alert("web1", {{"severity", "critical"}})}}});
  EXPECT_EQ(tried["alerts"][0]["rule"], 0);
  team.fire();
  team.wait(5s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  EXPECT_EQ(team.only().lead, "U2");
}

TEST(SeverityNames, RoutesThatDifferOnlyInTheWordKeepTheirAlerts) {
  const std::string file = shop_with_routes(R"({"match": {"severity": "P0"}, "policy": "managers"},
      {"match": {"severity": "P1"}, "policy": "checkout"})");
  EXPECT_THAT(first_for_severity(file, "P0"), ElementsAre("ntfy cy"));
  EXPECT_THAT(first_for_severity(file, "P1"), ElementsAre("ntfy ann"));
}

TEST(SeverityNames, AnotherNameNeverMakesAnAlertQuieter) {
  for (const std::string& file : std::vector<std::string>{
           shop_with_routes(R"({"match": {"severity": "high"}, "notify": false})"),
           shop_with_routes(R"({"match": {"severity": {"not": "high"}}, "policy": "checkout"},
                               {"match": {}, "notify": false})"),
           R"({"alerts": {"rules": [{"match": {"severity": "high"}, "ignore": true}]}})",
           R"({"alerts": {"rules": [{"match": {"severity": "high"}, "severity": "SEV4"}]}})",
           R"({"services": {"low": {"policy": "managers", "urgent": []},
               "shop": {"routes": [{"match": {"severity": "high"}, "service": "low"}]}}})"}) {
    Shop team(file);
    team.trigger("Disk", "error");
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann")) << file;
    EXPECT_EQ(team.listed("Disk")["urgent"], true) << file;
  }
}

bool has_private_channel(const std::string& rules, const json& labels) {
  Pager team(json{{"alerts", {{"rules", json::parse(rules)}}}});
  const std::string incident = team.fire("checkout", 0, labels);
  team.wait(10s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  return team.slack.directory().at(team.read(incident)["channel"]["id"]).is_private;
}

TEST(PrivateRules, ApplyAlsoAfterARuleThatTakesTheAlert) {
  const std::string rules = R"([{"match": {"env": "prod"}, "page": "checkout"},
      {"match": {"team": "security"}, "private": true, "lead": "U2"}])";
  EXPECT_TRUE(has_private_channel(rules, {{"env", "prod"}, {"team", "security"}}));
  EXPECT_FALSE(has_private_channel(rules, {{"env", "prod"}, {"team", "web"}}));
}

TEST(PrivateRules, ApplyUnderAnyNameOfTheSeverityAndTakeNoPageAway) {
  EXPECT_TRUE(has_private_channel(
      R"([{"match": {"severity": "SEV1"}, "private": true, "lead": "U2"}, {"page": "checkout"}])",
      json::object()));
}

}  // namespace
}  // namespace tests::paging
