// Which of Opsgenie's alerts are urgent.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

TEST(OpsgeniePriority, AnAlertWithoutOneEscalates) {
  Shop team;
  team.call("POST", "//v2/alerts", {{"message", "Disk"}}, {team.token});
  team.wait(70s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob"));
}

TEST(OpsgeniePriority, AnAlertWithoutOneOrARoutePagesWhomP3Would) {
  for (const char* setup :
       {R"({"alerts": {"rules": [{"match": {"severity": ["P1", "P3"]}, "page": "checkout"}]}})",
        R"({"alerts": {"rules": [{"match": {"severity": "P3"}, "service": "shop"}]}})",
        R"({"playbooks": {"minor": {"severities": ["SEV3"], "page": "checkout"}}})",
        R"({"settings": {"severities": [{"name": "1", "label": "SEV1", "page": "managers"},
            {"name": "2", "label": "SEV2"},
            {"name": "3", "label": "SEV3", "page": "checkout"}]}})"}) {
    Shop team(setup);
    team.call("POST", "//v2/alerts", {{"message", "Disk"}}, {team.grant("script", "alerts")});
    team.wait(70s);
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob")) << setup;
  }
}

TEST(OpsgeniePriority, AnAlertWithoutOnePagesTheFallbackIfP3WakesNobody) {
  Shop team(R"({"safeguards": {"fallback": "checkout"},
      "services": {"low": {"policy": "managers", "urgent": []}},
      "alerts": {"rules": [{"match": {"severity": "P3"}, "service": "low"}]}})");
  team.call("POST", "//v2/alerts", {{"message", "Disk"}}, {team.grant("script", "alerts")});
  team.wait(70s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob"));
}

TEST(OpsgeniePriority, AnAlertWithoutOneKeepsItsRouteAndIsAsPrivateAsP3ButNotAsSilent) {
  Shop team(R"({"safeguards": {"fallback": "managers"}, "alerts": {"rules": [
      {"match": {"severity": "P3", "alertname": "Leak"}, "private": true, "lead": "U1",
       "page": "checkout"},
      {"match": {"severity": "P3", "alertname": "Noise"}, "ignore": true},
      {"match": {"severity": "P3"}, "page": "managers"},
      {"match": {"alertname": "Disk"}, "page": "checkout"}]}})");
  const auto tried = [&](const char* message) -> json {
    return team.write("POST", "/alert-rules/test?source=opsgenie",
                      {{"message", message}})["alerts"][0];
  };
  EXPECT_EQ(tried("Leak")["private"], true);
  EXPECT_EQ(tried("Noise")["page"], "managers");
  EXPECT_EQ(tried("Disk")["page"], "checkout");
}

TEST(OpsgeniePriority, ARisePagesAndKeepsTheRestOfTheAlert) {
  Shop team;
  const auto send = [&](const char* method, const std::string& path, const json& body) {
    api::Answer answer = team.call(method, "//v2/alerts" + path, body, {team.token});
    team.wait(3s);
    return answer;
  };
  const json rise{{"priority", "P1"}};
  EXPECT_EQ(send("PUT", "/disk/priority", rise).body["action"], "unmatched");
  send("POST", "", json::parse(R"({"message": "Disk", "alias": "disk", "priority": "P3",
      "description": "97%", "tags": ["team:db"], "source": "https://example.com/disk"})"));
  send("POST", "/disk/notes", {{"note", "It grows."}});
  const std::string path = "/alerts/" + team.listed("Disk").value("id", "");
  json before = team.read(path);
  EXPECT_EQ(before["urgent"], false);
  static_cast<void>(team.news());

  EXPECT_EQ(send("PUT", "/disk/priority", {{"level", "P1"}}).status, 400);
  EXPECT_EQ(send("PUT", "/disk/priority?identifierType=alias", rise).status, 202);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  const json after = team.read(path);
  EXPECT_EQ(after["urgent"], true);
  before["labels"]["severity"] = "P1";
  for (const char* key : {"title", "labels", "annotations", "links"})
    EXPECT_EQ(after[key], before[key]);

  send("POST", "/disk/close", json::object());
  EXPECT_EQ(send("PUT", "/disk/priority", rise).body["action"], "unmatched");
  EXPECT_THAT(team.read("/alerts?state=firing&service=shop")["alerts"], IsEmpty());
  EXPECT_EQ(team.read(path)["state"], "resolved");
}

}  // namespace
}  // namespace tests::paging
