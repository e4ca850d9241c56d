// People who are named by a handle, with or without a Slack account.
#include "tests/node/replica/sign_in/company.h"

namespace tests::sign_in {
namespace {

TEST(ApiHandles, APersonWithoutSlackIsPagedAtTheirAddressAndShownByName) {
  Company team;
  const json test = team.write("POST", "/services/pay/test-alert", json::object(), team.as("lou"));
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("email lou@example.com"));
  const std::string alert = "/alerts/" + test.value("alert", "");
  EXPECT_EQ(team.read(alert)["paged"][0]["name"], "Lou Kim");
  EXPECT_EQ(team.read(alert)["next"]["people"][0]["name"], "Mia Roy");
  const std::string link = "/paging/ack?t=" + team.token();
  EXPECT_THAT(team.open("GET", link).body, HasSubstr("Mia Roy, in 4"));

  team.open("POST", link + "&do=escalate");
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("email lou@example.com", "email mia@example.com"));
  team.open("POST", "/paging/ack?t=" + team.token() + "&do=snooze", 1);
  team.wait(1s);
  EXPECT_EQ(team.read(alert)["attention"], "muted");
  team.write("POST", alert + "/commands", {{"text", "reassign @cy"}});
  team.wait(2s);
  EXPECT_THAT(team.received(), Contains("ntfy cy"));
  team.write("POST", alert + "/commands", {{"text", "ack"}});
  team.wait(70s);
  EXPECT_EQ(team.read(alert)["state"], "closed");
}

TEST(ApiHandles, APageIsPassedOnToAHandleWithoutItsAtSign) {
  for (const char* text : {"escalate to cy", "reassign Cy"}) {
    Company team;
    const json test =
        team.write("POST", "/services/pay/test-alert", json::object(), team.as("lou"));
    team.wait(2s);
    team.write("POST", "/alerts/" + test.value("alert", "") + "/commands", {{"text", text}});
    team.wait(2s);
    EXPECT_THAT(team.received(), Contains("ntfy cy")) << text;
  }
}

TEST(ApiHandles, AnUnknownPersonIsRefusedWithTheNearestName) {
  Company team;
  EXPECT_THAT(
      team.refusal_of(R"({"policies": {"x": {"steps": [{"notify": [{"person": "mai"}]}]}}})"),
      HasSubstr(R"($.policies.x.steps[0].notify[0].person: there is no person "mai")"));
  EXPECT_THAT(team.refusal_of(R"({"teams": {"x": {"members": ["lou@exampel.com"]}}})"),
              HasSubstr("did you mean lou?"));
  EXPECT_THAT(team.refusal_of(R"({"alerts": {"rules": [{"lead": "Lou Kim"}, {"lead": "Lo"}]}})"),
              HasSubstr(R"(rules[1].lead: there is no person "Lo")"));
  EXPECT_THAT(team.refusal_of(R"({"services": {"x": {"policy": "pay", "team": "payy"}}})"),
              HasSubstr("did you mean pay?"));
  json shift{{"person", "loui"}, {"end", "2099-01-01T00:00:00Z"}};
  EXPECT_THAT(team.call("POST", "/schedules/web/overrides", shift).body.value("error", ""),
              HasSubstr("did you mean lou?"));
  shift["person"] = "lou@example.com";
  team.write("POST", "/schedules/web/overrides", shift);
  const json schedule = team.read("/schedules/web");
  EXPECT_EQ(schedule["names"][schedule["on_call"].value("person", "")], "Lou Kim");
}

TEST(ApiHandles, WhatIsStillNamedOrTakenIsRefused) {
  Company team;
  EXPECT_THAT(team.refusal_of(R"({"people": {"lou": null}})"), HasSubstr("it still names lou"));
  EXPECT_THAT(team.refusal_of(R"({"teams": {"web": null}})"),
              HasSubstr("still names the team web"));
  EXPECT_THAT(team.refusal_of(R"({"people": {"ann": {"slack": "U1"}}})"),
              HasSubstr("same Slack account"));
  EXPECT_THAT(team.refusal_of(R"({"people": {"l": {"email": "LOU@example.com"}}})"),
              HasSubstr("same e-mail address"));
  EXPECT_THAT(team.refusal_of(R"({"people": {"l": {"zone": "Berlin"}}})"), HasSubstr("time zone"));
  for (const std::string name : {"Wendy", "me", "ann.lee"})
    EXPECT_THAT(team.refusal_of(R"({"people": {")" + name + R"(": {}}})"),
                HasSubstr("a handle has"));
}

TEST(ApiHandles, AHandleStandsForItsSlackAccount) {
  Company team;
  EXPECT_EQ(team.read("/schedules/web/on-call", {kOperator, 1})["person"], "U3");
  for (const std::string name : {"cy", "U3"})
    EXPECT_EQ(team.read("/people/" + name + "/contacts", {kOperator, 2})["contacts"][0]["ntfy"],
              "cy");
  EXPECT_EQ(
      team.read("/people/me/shifts", {team.sign_in_from_slack("U3")})["shifts"][0]["schedule"],
      "web");
}

TEST(ApiHandles, AMatchingSlackAccountTakesOverShiftsContactsAndSessions) {
  Company team;
  const api::Via lou = team.as("lou");
  team.write("PUT", "/people/me/contacts", json::parse(R"({"contacts": [{"ntfy": "own"}]})"), lou);
  team.change_user({.id = "U7", .real_name = "L. Kim", .email = "Lou@example.com"}, true);
  ASSERT_NE(team.sign_in_from_slack("U7"), "");
  team.wait(5s);
  EXPECT_EQ(team.read("/schedules/pay/on-call", {kOperator, 2})["person"], "U7");
  EXPECT_EQ(team.read("/session", lou)["user"]["id"], "U7");
  team.write("POST", "/services/pay/test-alert", json::object());
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy own"));
  EXPECT_THAT(team.posts("page", "DU7"), Contains(HasSubstr("Test alert")));
}

TEST(ApiHandles, TasksPagesAndRevocationsFollowAPersonIntoSlack) {
  Company team;
  const api::Via lou = team.as("lou");
  const std::string path = team.declare({{"title", "Outage"}}) + "/commands";
  for (const char* text : {"add check the logs @lou", "page lou"})
    team.write("POST", path, {{"text", text}});
  team.wait(2s);
  team.apply(json::parse(R"({"people": {"lou": {"slack": "U7"}}})"));
  team.wait(2s);
  EXPECT_EQ(team.read("/tasks?assignee=me", lou)["total"], 1);
  EXPECT_EQ(team.write("POST", "/people/me/commands", {{"text", "ack"}}, lou)["changed"], true);
  EXPECT_EQ(team.write("DELETE", "/sign-ins/user-U7", {})["ended"], 1);
  EXPECT_EQ(team.access_level(lou.who), "nobody");
}

TEST(ApiHandles, APageTakesAnAddressAndATypoGetsTheNearestHandle) {
  Company team;
  const std::string path = team.declare({{"title", "Outage"}}) + "/commands";
  EXPECT_THAT(team.call("POST", path, {{"text", "page @loui"}}).reply.body,
              HasSubstr("Did you mean Lou Kim?"));
  team.write("POST", path, {{"text", "page mia@example.com: it is down"}});
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("email mia@example.com"));
}

TEST(ApiHandles, RenamingAnEntryToAHandleKeepsTheOwnContacts) {
  Company team;
  team.write("PUT", "/people/U2/contacts", json::parse(R"({"contacts": [{"ntfy": "own"}]})"));
  team.wait(1s);
  team.apply(json::parse(
      R"({"people": {"U2": null, "bob": {"slack": "U2", "contacts": [{"ntfy": "bob"}]}}})"));
  team.wait(5s);
  EXPECT_EQ(team.read("/people/bob/contacts", {kOperator, 1})["contacts"][0]["ntfy"], "own");
}

TEST(ApiHandles, AnInvitationSignsInOnceWithinAWeek) {
  Company team;
  const auto exchange = team.cluster.submit(
      0, team.request("POST", "/people/lou/invitation", json::object(), team.as("mia")));
  team.wait(1s);
  ASSERT_EQ(team.cluster.reply(0, exchange)->status, 201);
  EXPECT_THAT(team.message(), HasSubstr("Mia Roy has invited you"));
  const std::string mailed = team.token();
  const std::string url = team.write("POST", "/people/max/invitation", {{"link", true}})["url"];
  team.skip(24h * 6);
  EXPECT_EQ(team.read("/session", {team.by_token(mailed, 1), 1})["user"]["name"], "Lou Kim");
  EXPECT_EQ(team.by_token(mailed, 1), "");
  team.skip(24h * 2);
  EXPECT_EQ(team.by_token(url.substr(url.find("?t=") + 3)), "");
}

TEST(ApiHandles, TheOperatorsRoleAndTheSessionEndWithTheEntry) {
  Company team;
  const api::Via oda = team.as("oda");
  EXPECT_EQ(team.call("GET", "/tokens", json::object(), oda).status, 200);
  team.apply(json::parse(R"({"people": {"oda": {"name": "Oda"}}})"));
  EXPECT_EQ(team.call("GET", "/tokens", json::object(), oda).status, 403);
  team.apply(json::parse(R"({"people": {"oda": null}})"));
  EXPECT_EQ(team.access_level(oda.who), "nobody");
  team.wait(1s);
  team.apply(json::parse(R"({"people": {"oda": {"name": "Another Oda"}}})"));
  EXPECT_EQ(team.access_level(oda.who), "nobody");
}

}  // namespace
}  // namespace tests::sign_in
