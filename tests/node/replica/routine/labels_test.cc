// An incident's service and labels: where they come from, and what can use them.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

constexpr const char* kShopWithFields = R"({"fields": [
    {"name": "type", "choices": ["Outage", "Data loss", "Security"]},
    {"name": "region", "label": "Affected region"}]})";

json only_listed(Shop& team, const std::string& query = "") {
  const json all = team.read("/incidents" + query)["incidents"];
  EXPECT_EQ(all.size(), 1U) << query;
  return all.empty() ? json() : all[0];
}

TEST(IncidentLabels, AnIncidentInheritsWhatItsAlertsAgreeOn) {
  Shop team;
  const json first = team.alert("web1", {{"severity", "critical"}, {"Region", "eu"}});
  team.send_group({first});
  EXPECT_EQ(only_listed(team)["service"], "shop");
  EXPECT_EQ(only_listed(team)["labels"]["instance"], "web1");

  team.send_group({first, team.alert("web2", {{"severity", "critical"}, {"rack", "<!here> 4"}})});
  const json labels = only_listed(team)["labels"];
  EXPECT_EQ(labels["region"], "eu");
  EXPECT_EQ(labels["rack"], "<!here> 4");
  EXPECT_FALSE(labels.contains("instance") || labels.contains("severity")) << labels;

  const std::string path = "/incidents/" + only_listed(team)["id"].get<std::string>();
  team.write("PATCH", path,
             {{"service", nullptr}, {"labels", {{"region", "us"}, {"rack", nullptr}}}});
  team.send_group({first, team.alert("web3", {{"severity", "critical"}, {"Region", "eu"}})});
  const json changed = team.read(path);
  EXPECT_EQ(changed["labels"]["region"], "us");
  EXPECT_FALSE(changed["labels"].contains("rack"));
  EXPECT_TRUE(changed["service"].is_null());
}

TEST(IncidentLabels, AnAlertWithoutAServicePassesOnItsLabelOfThatName) {
  Pager team;
  EXPECT_EQ(team.read(team.fire("db", 0, {{"service", "Billing"}}))["service"], "billing");
}

TEST(IncidentLabels, APrivateAlertGivesNothingToAPublicIncident) {
  Shop team(R"({"alerts": {"rules": [{"match": {"instance": "secret"}, "private": true,
                                      "lead": "U1"}]}})");
  team.send_group({team.alert("web1", {{"severity", "critical"}}),
                   team.alert("secret", {{"severity", "critical"}, {"victim", "acme"}})});
  team.wait(5s);
  const api::Via viewer{team.grant("wall", "reader")};
  EXPECT_THAT(team.read("/incidents", viewer).dump(),
              AllOf(HasSubstr("web1"), Not(HasSubstr("acme"))));
}

TEST(IncidentLabels, AFieldTakesOnlyItsChoicesInAnyCase) {
  Shop team(kShopWithFields);
  const std::string path = team.declare({{"title", "Leak"}, {"labels", {{"Type", "data LOSS"}}}});
  EXPECT_EQ(team.read(path)["labels"], json({{"type", "Data loss"}}));
  const auto refusal = [&](const json& body) { return team.call("PATCH", path, body).reply.body; };
  EXPECT_THAT(refusal({{"labels", {{"type", "fire"}}}}), HasSubstr("Outage, Data loss, Security"));
  EXPECT_THAT(refusal({{"labels", {{"a/b", "c"}}}}), HasSubstr("a label's name has"));
  EXPECT_THAT(refusal({{"labels", {{"severity", "1"}}}}), HasSubstr("is not a label"));
  EXPECT_THAT(refusal({{"service", "shpo"}, {"labels", {{"a", "b"}}}}), HasSubstr("no service"));
  json many;
  for (int i = 0; i < 32; ++i) many["l" + std::to_string(i)] = "x";
  EXPECT_THAT(refusal({{"labels", many}}), HasSubstr("32 labels"));
  EXPECT_EQ(team.read(path)["labels"].size(), 1U);
  EXPECT_EQ(team.read("/settings")["fields"][0]["label"], "Type");
}

TEST(IncidentLabels, ListsSearchInsightsModelsAndThePostmortemUseThem) {
  Shop team(kShopWithFields);
  team.apply(json::parse(R"({"models": {"kinds": {"events": "incident.declared",
      "filter": {"label.region": "EU"}, "group_by": ["service", "label.type"],
      "aggregate": "count"}}})"));
  const std::string path = team.declare(
      {{"title", "A"}, {"service", "shop"}, {"labels", {{"type", "outage"}, {"region", "eu"}}}});
  team.declare({{"title", "B"}, {"labels", {{"type", "security"}}}});
  team.apply(json::parse(R"({"services": {"store": {"renamed_from": "shop"}}})"));
  team.wait(5s);

  for (const char* query : {"?service=store", "?service=shop", "?label=type%3DOUTAGE", "?q=outage"})
    EXPECT_EQ(only_listed(team, query)["title"], "A");
  EXPECT_EQ(only_listed(team, "?label=region%3D")["title"], "B");
  EXPECT_EQ(team.read(path)["service"], "store");
  EXPECT_EQ(team.call("GET", "/incidents?label=region").status, 400);

  const json insights = team.read("/insights");
  EXPECT_EQ(insights["services"], json::parse(R"([{"name": "store", "incidents": 1}])"));
  EXPECT_EQ(insights["fields"][0]["values"].size(), 2U);
  EXPECT_EQ(team.read("/insights?service=store")["fields"][0]["values"].size(), 1U);
  EXPECT_THAT(team.get("/models/kinds").dump(),
              AllOf(HasSubstr("label.type"), HasSubstr("Outage"), Not(HasSubstr("Security"))));
  EXPECT_THAT(team.call("GET", path + "/postmortem?format=md").reply.body,
              AllOf(HasSubstr("**Service:** store"), HasSubstr("type=Outage")));
  EXPECT_EQ(team.read(path + "/postmortem?format=json")["incident"]["labels"]["region"], "eu");
}

TEST(IncidentLabels, ConcurrentChangesOfDifferentLabelsBothSurvive) {
  Shop team(kShopWithFields);
  team.ir("declare Leak");
  team.split_off(2);
  team.ir("label region=eu, team=core");
  team.ir("label type security", "U2", 2);
  team.ir("label team: edge", "U2", 2);
  team.rejoin();
  team.wait(10s);
  const json incident = team.read("/incidents/T1/C1");
  EXPECT_EQ(incident["labels"], json({{"region", "eu"}, {"team", "edge"}, {"type", "Security"}}));
  ASSERT_EQ(incident["conflicts"].size(), 1U);
  EXPECT_EQ(incident["conflicts"][0]["label"], "The label team");
}

TEST(IncidentLabels, SlackSetsThemByCommandAndByForm) {
  Shop team(kShopWithFields);
  EXPECT_THAT(team.ir("tag security"), HasSubstr("set type to Security"));
  EXPECT_THAT(team.press(team.ir("service shpo"), "Set the service to shop"), HasSubstr("shop"));
  EXPECT_THAT(team.ir("label note=<!channel> & co"), Not(HasSubstr("<!channel>")));
  team.ir("update");
  team.run(1s);
  EXPECT_EQ(team.submit("U1", {{"label.region", "eu <west>"}, {"label.type", "Outage"}}), "");
  team.run();
  EXPECT_THAT(team.boards().back(), AllOf(HasSubstr("Service: shop"), HasSubstr("type: Outage"),
                                          HasSubstr("region: eu &lt;west&gt;")));
  team.ir("unlabel region");
  team.ir("undo");
  EXPECT_EQ(team.read("/incidents/T1/C1")["labels"]["region"], "eu <west>");
}

TEST(IncidentLabels, ATokenSetsThemWithTheSameText) {
  Shop team(kShopWithFields);
  const std::string path = team.declare({{"title", "Leak"}});
  for (const char* text : {"service shop", "label region=eu", "tag security", "unlabel region"})
    team.write("POST", path + "/commands", {{"text", text}});
  EXPECT_EQ(team.read(path)["service"], "shop");
  EXPECT_EQ(team.read(path)["labels"], nlohmann::json({{"type", "Security"}}));
  EXPECT_THAT(team.read(path)["tasks"], IsEmpty());
}

}  // namespace
}  // namespace tests::paging
