// Playbooks, fields and rules can be as large as the manual says.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

TEST(StatedLimits, TheBoardAndTheOverviewShowTenLongLinks) {
  json file = json::parse(R"({"playbooks": {"p": {"match": {}}}})");
  for (int i = 0; i < 30; ++i)
    file["playbooks"]["p"]["tasks"].push_back(std::to_string(i) + " jobs");
  for (int i = 0; i < 10; ++i) {
    std::string url = "https://graphs.test/" + std::to_string(i) + '?';
    while (url.size() < 580) url += "from=now-1h&var-a=b&";
    file["playbooks"]["p"]["links"].push_back(
        {{"title", "Graph " + std::to_string(i)}, {"url", url}});
  }
  Shop team(file.dump());
  team.ir("declare Down");
  team.wait(15s);
  const std::string board = team.boards("C1").back();
  const std::string overview = team.ir("");
  for (int i = 0; i < 10; ++i) {
    EXPECT_THAT(board, HasSubstr("|Graph " + std::to_string(i) + '>'));
    EXPECT_THAT(overview, HasSubstr("Graph " + std::to_string(i)));
  }
  EXPECT_THAT(board, HasSubstr("0 jobs"));
}

json largest_fields(const std::string& letter) {
  json fields;
  for (int field = 0; field < 8; ++field) {
    json& one = fields.emplace_back(json{{"name", "field" + std::to_string(field)}});
    for (int i = 100; i < 200; ++i) {
      std::string choice = std::to_string(i);
      for (int length = 3; length < 75; ++length) choice += letter;
      one["choices"].push_back(choice);
    }
  }
  return fields;
}

TEST(StatedLimits, EightFieldsOfAHundredLongChoicesReachEveryPeer) {
  Shop team;
  const json fields = largest_fields("🔥");
  team.apply({{"fields", fields}});
  team.wait(2s);
  EXPECT_EQ(team.read("//config/incident/fields", {.peer = 2})["value"], fields);
  EXPECT_THAT(team.apply({{"fields", fields}})["changes"], IsEmpty());
  const auto status_for = [&](const json& value) {
    const json body{{"title", "Down"}, {"labels", {{"field7", value}}}};
    return team.call("POST", "/incidents", body, {.peer = 1}).status / 100;
  };
  EXPECT_EQ(status_for(fields[7]["choices"][99]), 2);
  EXPECT_EQ(status_for("another"), 4);

  const json small = json::parse(R"([{"name": "type"}])");
  team.apply({{"fields", small}});
  EXPECT_EQ(team.read("//config/incident/fields")["value"], small);
}

TEST(StatedLimits, LongValuesThatAreSetOnBothSidesOfAPartitionStayWhole) {
  Shop team;
  const json first = largest_fields("a");
  const json second = largest_fields("b");
  team.cluster.crash(1);
  team.cluster.crash(2);
  team.write("POST", "//apply?wait=local", {{"fields", first}});
  team.cluster.crash(0);
  team.cluster.start(1);
  team.cluster.start(2);
  team.wait(30s);
  team.write("POST", "//apply?wait=local", {{"fields", second}}, {.peer = 1});
  team.cluster.start(0);
  team.wait(30s);
  const json stored = team.read("//config/incident/fields");
  EXPECT_EQ(stored.at("value"), second);
  EXPECT_EQ(stored.at("conflict").at(0).at("value"), first);
}

TEST(StatedLimits, AHundredRulesAndThirtyLongTasksFit) {
  json file = json::parse(R"({"playbooks": {"p": {"severities": ["SEV4"]}}})");
  for (int i = 0; i < 30; ++i)
    file["playbooks"]["p"]["tasks"].push_back(std::to_string(i) + std::string(998, 'x'));
  for (int i = 0; i < 99; ++i) {
    file["alerts"]["rules"].push_back(
        {{"match", {{"host", std::to_string(i) + std::string(190, 'x')}}}, {"ignore", true}});
  }
  file["alerts"]["rules"].push_back({{"page", "checkout"}});
  Pager team(file);
  team.fire();
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.read(team.declare({{"title", "Slow"}, {"severity", "4"}}))["tasks"], SizeIs(30));
}

}  // namespace
}  // namespace tests::paging
