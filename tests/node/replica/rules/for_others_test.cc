// What a colleague or a script can do to the pages of others, through the API.
#include <map>
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

std::vector<std::string> commands_of_buttons(const json& body) {
  std::vector<std::string> commands;
  for (const json& button : body.value("buttons", json::array()))
    commands.push_back(button.at("text"));
  return commands;
}

// A SEV1 pages Ann (U1) and then Bob through "checkout", and Cy (U3) through "managers".
struct TwoPolicies : testing::Test {
  api::Answer send(const std::string& text, const api::Via& via = {}) {
    api::Answer answer = team.call("POST", incident + "/commands", {{"text", text}}, via);
    team.wait(1s);
    return answer;
  }

  Shop team{R"({"alerts": {"rules": [{"page": "managers"}]}})"};
  std::string incident =
      "/incidents/" + team.trigger("Disk", "critical").at("incident").get<std::string>();
};

TEST_F(TwoPolicies, AScriptMustSayWhichItAnswers) {
  const api::Answer refused = send("ack");
  EXPECT_EQ(refused.status, 422);
  EXPECT_THAT(commands_of_buttons(refused.body),
              ElementsAre("ack for checkout", "ack for managers"));
  EXPECT_EQ(send("snooze page 1h").status, 422);
  EXPECT_THAT(send("snooze page 1h for shop").body.at("reply"),
              HasSubstr("Paging goes on for managers"));
  EXPECT_THAT(send("ack").body.at("reply"), HasSubstr("acknowledged the page for managers"));
  EXPECT_EQ(team.listed("Disk")["attention"], "muted");
}

TEST_F(TwoPolicies, APersonCanBeNamedInPlaceOfThePolicy) {
  EXPECT_THAT(send("ack for @U3").body.at("reply"), HasSubstr("the page for managers."));
  EXPECT_EQ(send("ack for @U2").body.at("changed"), false);
  EXPECT_EQ(team.listed("Disk")["attention"], "escalating");
}

TEST_F(TwoPolicies, ASecondAckOffersTheOtherPageAndLeavesItRinging) {
  const api::Via ann{team.sign_in_from_slack("U1")};
  EXPECT_THAT(commands_of_buttons(send("ack", ann).body), IsEmpty());
  EXPECT_THAT(commands_of_buttons(send("ack", ann).body), ElementsAre("ack for managers"));
  EXPECT_EQ(team.listed("Disk")["attention"], "escalating");
  send("ack for managers", ann);
  EXPECT_EQ(team.listed("Disk")["attention"], "acknowledged");
}

TEST_F(TwoPolicies, WorkInTheConsoleRemindsOnlyThoseWhoAreRung) {
  const auto add_task = [&](const std::string& user) {
    return team.write("POST", incident + "/tasks", {{"text", "Look"}},
                      {team.sign_in_from_slack(user)});
  };
  const json response = add_task("U1");
  EXPECT_THAT(response.at("remarks"), ElementsAre("Still ringing for you: Disk."));
  EXPECT_THAT(commands_of_buttons(response), ElementsAre("ack all"));
  EXPECT_THAT(add_task("U2").at("remarks"), IsEmpty());
}

TEST_F(TwoPolicies, AnAnswerToTheAlertCoversOnlyOnesOwnPolicy) {
  EXPECT_THAT(team.say("Disk", "ack", {team.sign_in_from_slack("U3")}).body.at("reply"),
              HasSubstr("Paging goes on for checkout"));
  EXPECT_EQ(team.listed("Disk")["attention"], "escalating");
  EXPECT_THAT(team.say("Disk", "ack").body.at("reply"), HasSubstr("Nobody else will be paged"));
  EXPECT_EQ(team.listed("Disk")["attention"], "acknowledged");
}

TEST_F(TwoPolicies, AnAnswerToTheAlertForOthersMustSayWhich) {
  const api::Answer refused = team.say("Disk", "ack");
  EXPECT_EQ(refused.status, 422);
  EXPECT_THAT(commands_of_buttons(refused.body),
              ElementsAre("ack for checkout", "ack for managers"));
  const std::string id = team.listed("Disk").at("id");
  const std::string question = team.ir("alert " + id.substr(0, 12) + " ack", "U2");
  team.act(team.slack.client().press(team.now(), "U2", question, "Acknowledge for managers"));
  static_cast<void>(team.news());
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
}

TEST(CallsForHelp, AreAcknowledgedOnlyByThePeopleOfTheirSteps) {
  Shop team;
  const std::string id = team.write("POST", "/incidents", {{"title", "Down"}, {"page", "shop"}})
                             .at("incident")
                             .at("id");
  team.wait(1s);
  const auto send = [&](const std::string& text, const api::Via& via) {
    return team.call("POST", "/incidents/" + id + "/commands", {{"text", text}}, via);
  };
  for (const api::Via& via : {api::Via{}, api::Via{team.sign_in_from_slack("U3")}}) {
    EXPECT_THAT(commands_of_buttons(send("ack", via).body), ElementsAre("cancel page for shop"));
    EXPECT_EQ(send("snooze page 1h for shop", via).status, 422);
  }
  EXPECT_EQ(send("ack", {team.sign_in_from_slack("U2")}).body.at("changed"), true);
  team.wait(70s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(CallsForHelp, TellASenderWithoutSlackThatTheyAreCanceled) {
  Shop team(R"({"people": {"eve": {"contacts": [{"ntfy": "eve"}]}}})");
  const std::string url = team.write("POST", "/sign-ins", {{"user", "P-eve"}}).at("url");
  const api::Via eve{team.sign_in({{"link", url.substr(url.rfind('/') + 1)}})};
  const std::string id =
      team.write("POST", "/incidents", {{"title", "Down"}, {"page", "shop"}}, eve)
          .at("incident")
          .at("id");
  team.wait(1s);
  team.write("POST", "/incidents/" + id + "/commands", {{"text", "cancel page"}});
  team.wait(10s);
  ASSERT_THAT(team.notices, SizeIs(1));
  EXPECT_EQ(team.notices[0].fields.at("topic"), "eve");
  EXPECT_THAT(team.notices[0].fields.at("title").get<std::string>(),
              HasSubstr("has canceled your page for shop"));
}

// An incident has two alerts of one group. "web1" is acknowledged, and "web2" rings.
struct ResolvingThroughTheApi : testing::Test {
  ResolvingThroughTheApi() {
    incident = "/incidents/" + team.send_group(alerts).at("incident").get<std::string>();
    team.wait(2s);
    team.say("HighErrorRate on web1", "ack");
    static_cast<void>(team.news());
  }

  json second() { return team.listed("HighErrorRate on web2"); }

  Shop team;
  std::vector<json> alerts{team.alert("web1", {{"severity", "critical"}}),
                           team.alert("web2", {{"severity", "critical"}})};
  std::string incident;
};

TEST_F(ResolvingThroughTheApi, WithoutConfirmationLeavesARingingAlertToAnotherIncident) {
  EXPECT_THAT(team.write("PATCH", incident, {{"phase", "resolved"}}).at("remarks"),
              ElementsAre(HasSubstr("go on paging")));
  team.wait(1min);
  EXPECT_EQ(team.read(incident)["state"], "resolved");
  EXPECT_EQ(team.listed("HighErrorRate on web1")["state"], "closed");
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
  const std::string moved_to = second().at("incident");
  EXPECT_EQ(team.read("/incidents/" + moved_to)["state"], "open");
  // The monitor's repeats still have the start that the resolved incident lists.
  team.say("HighErrorRate on web2", "ack");
  team.send_group(alerts);
  team.wait(5s);
  EXPECT_EQ(second()["attention"], "acknowledged");
  EXPECT_EQ(second()["incident"], moved_to);
}

TEST_F(ResolvingThroughTheApi, WithConfirmationClosesIt) {
  const std::map<std::string, json> ways{
      {"", {{"phase", "resolved"}, {"confirm", true}}},
      {"/updates", {{"text", "Over"}, {"phase", "resolved"}, {"confirm", true}}},
      {"/commands", {{"text", "resolve"}, {"confirm", true}}}};
  for (const auto& [route, body] : ways) {
    team.write(route.empty() ? "PATCH" : "POST", incident + route, body);
    team.wait(2s);
    EXPECT_EQ(second()["state"], "closed") << route;
    team.write("PATCH", incident, {{"phase", "investigating"}});
    team.wait(2s);
  }
  EXPECT_EQ(team.call("PATCH", incident, {{"phase", "resolved"}, {"confirm", "yes"}}).status, 400);
  // An earlier confirmation does not count for a later resolution.
  team.write("POST", incident + "/commands", {{"text", "resolve"}});
  team.wait(2s);
  EXPECT_EQ(second()["state"], "firing");
}

}  // namespace
}  // namespace tests::paging
