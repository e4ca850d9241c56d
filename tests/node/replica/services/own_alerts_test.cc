// The alerts on a person's home screen.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

std::vector<std::string> own_titles(Shop& team, const std::string& user, const std::string& mine) {
  std::vector<std::string> titles;
  const json list = team.read("/alerts?mine=" + mine, {team.sign_in_from_slack(user)});
  for (const json& alert : list.at("alerts")) titles.push_back(alert.at("title"));
  EXPECT_EQ(list.at("total"), titles.size());
  return titles;
}

TEST(ApiOwnAlerts, APageIsMineUntilItIsAnsweredAndThenMyTeams) {
  Shop team(R"({"teams": {"ops": {"members": ["U1", "U2"]}, "web": {"members": ["U3"]}},
                "services": {"shop": {"team": "ops"}}})");
  team.trigger("Disk");
  team.trigger("Slow", "warning");
  EXPECT_THAT(own_titles(team, "U1", "pages"), ElementsAre("Disk", "Slow"));
  EXPECT_THAT(own_titles(team, "U1", "teams"), IsEmpty());
  EXPECT_THAT(own_titles(team, "U2", "pages"), IsEmpty());
  EXPECT_THAT(own_titles(team, "U2", "teams"), ElementsAre("Disk", "Slow"));
  EXPECT_THAT(own_titles(team, "U3", "teams"), IsEmpty());
  team.run(1min);
  EXPECT_THAT(own_titles(team, "U2", "pages"), ElementsAre("Disk"));
  team.say("Disk", "ack", {team.sign_in_from_slack("U2")});
  EXPECT_THAT(own_titles(team, "U1", "pages"), ElementsAre("Slow"));
  EXPECT_THAT(own_titles(team, "U2", "teams"), ElementsAre("Slow", "Disk"));

  const json first = team.read("/alerts?mine=teams&limit=1");
  EXPECT_EQ(first["alerts"].size(), 1);
  EXPECT_EQ(first["total"], 2);
  for (const char* path : {"/alerts?mine=all", "/alerts?mine=pages&state=all"})
    EXPECT_EQ(team.call("GET", path).status, 400);
}

TEST(ApiOwnAlerts, APrivateAlertIsNotEvenCountedForOthers) {
  Shop team(R"({"alerts": {"rules": [{"private": true, "lead": "U1"}]}})");
  team.trigger("Breach");
  EXPECT_THAT(own_titles(team, "U1", "pages"), ElementsAre("Breach"));
  EXPECT_THAT(own_titles(team, "U3", "teams"), IsEmpty());
}

}  // namespace
}  // namespace tests::paging
