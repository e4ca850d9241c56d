// An alert keeps its answers and its place in the escalation, whatever becomes of its pages.
#include "slack/domain/alert/model/record.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

TEST(KeptAnswers, OfTwoPoliciesOutliveTheirPages) {
  Shop team(R"({"alerts": {"rules": [{"page": "managers"}]}})", [](slack::AppSettings& settings) {
    settings.of<slack::alerts::PageLimits>().per_document = 3;
  });
  for (const char* title : {"A", "B", "C", "D"}) {
    team.trigger(title);
    EXPECT_THAT(team.ir("ack", "U1"), HasSubstr("Paging goes on for managers"));
    team.ir("ack", "U3");
  }
  team.wait(10s);
  EXPECT_THAT(team.open("GET", team.requests.front().link()).body, Not(HasSubstr("Acknowledged")));
  EXPECT_THAT(team.attentions(1), Contains("acknowledged").Times(4));
  EXPECT_THAT(team.news(), SizeIs(8));
}

TEST(KeptAnswers, OutliveManyRoundsOnTheOtherSideOfAPartition) {
  Shop team(R"({"safeguards": {"fallback": "managers", "repeat_after": "2s"}, "policies": {
      "checkout": {"steps": [{"notify": [{"person": "U1"}], "wait": "1s"}]},
      "managers": {"steps": [{"notify": [{"person": "U3"}], "wait": "1s"}]}}})");
  team.trigger("Disk");
  const std::string link = team.requests.front().link();
  team.split_off(2);
  team.open("POST", link, 2);
  team.wait(50s);
  team.rejoin();
  for (std::size_t peer = 0; peer < 3; ++peer)
    EXPECT_THAT(team.attentions(peer), ElementsAre("acknowledged"));
}

TEST(KeptAnswers, ADeclarationAndAFlapLeaveTheTurnWithItsPerson) {
  Shop team(R"({"policies": {"checkout": {"steps": [{"take_turns": true, "wait": "5m",
      "notify": [{"person": "U1"}, {"person": "U2"}, {"person": "U3"}]}]}}})");
  team.trigger("Disk");
  team.say("Disk", "declare");
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.recover("Disk");
  team.trigger("Disk");
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(KeptAnswers, APageForANewcomerDoesNotRingTheOthersOfTheStep) {
  Shop team(R"({"services": {"shop": {"policy": "managers"}}})");
  team.trigger("Disk");
  team.wait(65s);
  team.apply(json::parse(
      R"({"policies": {"managers": {"steps":
          [{"notify": [{"person": "U3"}, {"person": "U2"}]}]}}})"));
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy", "ntfy bob"));
}

TEST(KeptAnswers, ResolvingASummaryClosesOnlyWhatHasPagedThatPerson) {
  Shop team(R"({"alerts": {"storm": {"max_incidents": 1}},
                "services": {"search": {"policy": "managers"}}})");
  team.trigger("First", "critical");
  team.say("First", "ack");
  team.trigger("Disk", "critical");
  team.token = team.token_for("other", "search");
  const std::string summary = team.trigger("Index", "critical").at("incident");
  static_cast<void>(team.news());
  team.write("PATCH", "/incidents/" + summary, {{"phase", "resolved"}, {"confirm", true}},
             {team.sign_in_from_slack("U3")});
  team.wait(65s);
  EXPECT_EQ(team.listed("Index")["state"], "closed");
  EXPECT_NE(team.listed("Disk")["incident"], summary);
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
}

TEST(KeptAnswers, ResolvingASummaryLeavesAnAlertWhoseSecondPolicyIsUnanswered) {
  Shop team(R"({"alerts": {"storm": {"max_incidents": 1}, "rules": [{"page": "managers"}]}})");
  team.trigger("First", "critical");
  team.say("First", "ack for checkout");
  const std::string summary = team.trigger("Disk", "critical").at("incident");
  team.ir("ack", "U3");
  static_cast<void>(team.news());
  team.write("PATCH", "/incidents/" + summary, {{"phase", "resolved"}, {"confirm", true}},
             {team.sign_in_from_slack("U3")});
  team.wait(65s);
  EXPECT_EQ(team.listed("Disk")["state"], "firing");
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
}

TEST(KeptAnswers, ResolvingASummaryLeavesAnAlertThatHasRisenOrWhoseSnoozeHasEnded) {
  Shop team(R"({"alerts": {"storm": {"max_incidents": 1}},
                "services": {"shop": {"incident": ["critical", "error"]}}})");
  team.trigger("First", "critical");
  const std::string summary = team.trigger("Index", "critical").at("incident");
  team.say("Index", "snooze 1m");
  team.trigger("Disk");
  team.say("Disk", "ack");
  ASSERT_EQ(team.trigger("Disk", "critical").at("incident"), summary);
  team.wait(65s);
  team.write("PATCH", "/incidents/" + summary, {{"phase", "resolved"}, {"confirm", true}},
             {team.sign_in_from_slack("U3")});
  team.wait(5s);
  for (const char* title : {"Disk", "Index"})
    EXPECT_EQ(team.listed(title)["attention"], "escalating") << title;
}

TEST(KeptAnswers, ResolvingASummaryLeavesAnAlertThatHasRisenAboveItsSnooze) {
  Shop team(R"({"alerts": {"storm": {"max_incidents": 1}}})");
  team.trigger("First", "critical");
  const std::string summary = team.trigger("Disk", "critical").at("incident");
  team.say("Disk", "ack");
  team.trigger("Disk");
  team.wait(1s);
  team.say("Disk", "snooze 30m");
  team.trigger("Disk", "critical");
  team.write("PATCH", "/incidents/" + summary, {{"phase", "resolved"}, {"confirm", true}},
             {team.sign_in_from_slack("U3")});
  team.wait(5s);
  EXPECT_EQ(team.listed("Disk")["attention"], "escalating");
}

}  // namespace
}  // namespace tests::paging
