// Histories that reach their limit.
#include "tests/node/replica/history/told.h"

namespace tests::paging {
namespace {

TEST(HistoryLimits, FlapsDisplaceNeitherAPageNorTheirOwnCount) {
  Shop team(kNamedPeople);
  team.trigger("Blip", "warning");
  team.recover("Blip");
  team.trigger("Blip");
  team.say("Blip", "note Seen");
  team.recover("Blip");
  team.apply(json::parse(R"({"alerts": {"rules": [{"notify": false}]}})"));
  for (int i = 0; i < 600; ++i) {
    for (const char* status : {"firing", "resolved"})
      team.write("POST", "/alerts/generic",
                 {{"title", "Blip"}, {"key", "Blip"}, {"status", status}}, {team.token});
    team.wait(50ms);
  }
  EXPECT_THAT(story_of(team, "Blip"), HasSubstr("noted: Seen"));
  EXPECT_LT(found_titles(team, "limit=1000").size(), 500);
  EXPECT_EQ(team.read("/insights/alerts")["firings"], 602);
}

TEST(HistoryLimits, ALongFiringKeepsItsStartAndItsLatestEvents) {
  Shop team;
  team.trigger("Disk");
  const std::string path =
      "/alerts/" + team.listed("Disk").at("id").get<std::string>() + "/commands";
  for (int i = 0; i <= 1100; ++i) team.write("POST", path, {{"text", "note " + std::to_string(i)}});
  EXPECT_THAT(story_of(team, "Disk"),
              AllOf(HasSubstr("Step 1"), HasSubstr("the history was full"),
                    Not(HasSubstr("noted: 500\n")), HasSubstr("noted: 1100\n")));
}

}  // namespace
}  // namespace tests::paging
