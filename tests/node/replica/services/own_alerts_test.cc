// The alerts on a person's home screen, where a group is one row with one answer.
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

// Returns the alerts as the API lists them.
std::vector<json> fail_hosts(Shop& team, const std::vector<std::string>& hosts,
                             const std::string& group = "rack") {
  std::vector<json> alerts;
  for (const std::string& host : hosts) {
    json& alert = alerts.emplace_back(team.alert(host, {{"severity", "error"}}));
    alert["annotations"]["summary"] = "Rack 4 has lost power";
  }
  team.send_group(alerts, group);
  team.wait(2s);
  alerts.clear();
  for (const std::string& host : hosts) alerts.push_back(team.listed("HighErrorRate on " + host));
  return alerts;
}

api::Answer answer_with(Shop& team, const json& first, const std::string& text, const json& with) {
  return team.call("POST", "/alerts/" + first.at("id").get<std::string>() + "/commands",
                   {{"text", text}, {"with", with}}, {team.sign_in_from_slack("U1")});
}

TEST(ApiAlertGroups, MembersShareTheirGroupAndTheirPage) {
  Shop team;
  const auto rack = fail_hosts(team, {"n1", "n2"});
  const json other = fail_hosts(team, {"db"}, "database").front();
  EXPECT_EQ(rack[0].at("kind"), "HighErrorRate");
  EXPECT_EQ(rack[0].at("summary"), "Rack 4 has lost power");
  for (const char* key : {"group", "page"}) {
    EXPECT_EQ(rack[0].at(key), rack[1].at(key)) << key;
    EXPECT_NE(rack[0].at(key), other.at(key)) << key;
  }
  EXPECT_EQ(fail_hosts(team, {"n1", "n2", "n3"})[2].at("group"), rack[0].at("group"));

  std::map<std::string, json> pages;
  const json past = team.read("/firings");
  for (const json& one : past.at("firings")) pages[one.at("alert").at("title")] = one.at("page");
  EXPECT_EQ(pages.at("HighErrorRate on n1"), pages.at("HighErrorRate on n2"));
  EXPECT_NE(pages.at("HighErrorRate on n1"), pages.at("HighErrorRate on db"));
}

TEST(ApiAlertGroups, OneCommandAnswersSeveralAndSaysWhatStillRings) {
  Shop team;
  const auto rack = fail_hosts(team, {"n1", "n2", "n3"});
  EXPECT_THAT(answer_with(team, rack[0], "ack", json::array({rack[1]["id"]})).body.at("reply"),
              HasSubstr("Paging goes on for 1 other alert: HighErrorRate on n3"));
  const json all = json::array({rack[0]["id"], rack[1]["id"], rack[2]["id"]});
  EXPECT_THAT(answer_with(team, rack[0], "ack", all).body.at("reply"),
              HasSubstr("Nobody else will be paged"));
  team.wait(2min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(ApiAlertGroups, ABadListAnswersNothing) {
  Shop team;
  const auto rack = fail_hosts(team, {"n1"});
  EXPECT_EQ(answer_with(team, rack[0], "ack", json::array({"nonsense"})).status, 404);
  EXPECT_EQ(answer_with(team, rack[0], "ack", "all").status, 400);
  EXPECT_EQ(answer_with(team, rack[0], "note a", std::vector<json>(200, rack[0]["id"])).status,
            200);
  EXPECT_EQ(answer_with(team, rack[0], "ack", std::vector<json>(201, rack[0]["id"])).status, 400);
  EXPECT_EQ(team.listed("HighErrorRate on n1").at("attention"), "escalating");
}

TEST(ApiAlertGroups, APageIsUndeliveredUntilAProviderAcceptsIt) {
  Shop team;
  team.fault = [](const Request&) { return slack::HttpResult{503}; };
  EXPECT_EQ(fail_hosts(team, {"n1"})[0].at("undelivered").at(0).at("id"), "U1");
  team.fault = {};
  team.wait(20s);
  EXPECT_THAT(team.listed("HighErrorRate on n1").at("undelivered"), IsEmpty());
}

}  // namespace
}  // namespace tests::paging
