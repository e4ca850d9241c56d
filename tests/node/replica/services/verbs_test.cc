// What a woken person can say, wherever they say it.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

enum class Way { kAlert, kDirectMessage, kOwnPages, kIncident };

// One urgent alert has paged Ann, who answers in one of the ways.
class Verbs : public testing::TestWithParam<Way> {
 protected:
  void SetUp() override {
    team.trigger("Disk", severity());
    ASSERT_THAT(team.news(), ElementsAre("ntfy ann"));
  }

  static std::string severity() { return GetParam() == Way::kIncident ? "critical" : "error"; }

  std::string answer(const std::string& text, const std::string& user = "U1") {
    std::string reply;
    if (GetParam() == Way::kAlert) {
      reply = team.say("Disk", text, {.peer = 1}).reply.body;
    } else if (GetParam() == Way::kOwnPages) {
      reply = team.call("POST", "/people/" + user + "/commands", {{"text", text}}).reply.body;
    } else {
      while (GetParam() == Way::kIncident && team.only().channel.empty()) team.wait(1s);
      reply =
          team.ir(text, user, 1, GetParam() == Way::kIncident ? team.only().channel : 'D' + user);
    }
    team.wait(1s);
    return reply;
  }

  std::string attention() { return team.listed("Disk").value("attention", ""); }

  Shop team{R"({"safeguards": {"mute_after_resolve": "2m"}})"};
};

TEST_P(Verbs, AckStopsThePageAndUnackBeginsAgain) {
  answer("ack");
  team.wait(70s);
  EXPECT_EQ(attention(), "acknowledged");
  EXPECT_THAT(team.news(), IsEmpty());
  answer("unack");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  answer("ack");
  EXPECT_EQ(attention(), "acknowledged");
}

TEST_P(Verbs, ASnoozeCoversFlapsAndThenPagesFromTheStart) {
  answer("snooze 2m");
  team.recover("Disk");
  team.trigger("Disk", severity());
  team.wait(110s);
  EXPECT_EQ(attention(), "muted");
  EXPECT_THAT(team.news(), IsEmpty());
  team.wait(10s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST_P(Verbs, ASnoozeCanBeEndedOrTurnedIntoAnAcknowledgement) {
  answer("snooze 1h");
  answer("snooze off");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  answer("snooze 1m");
  answer("ack");
  team.wait(70s);
  EXPECT_EQ(attention(), "acknowledged");
  EXPECT_THAT(team.news(), IsEmpty());
}

TEST_P(Verbs, EscalatePagesTheNextStepWhileThereIsOne) {
  const std::string first_link = team.last("ntfy").link();
  answer("escalate");
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
  EXPECT_THAT(answer("escalate", "U2"), HasSubstr("no further step"));
  team.apply({{"safeguards", {{"fallback", "managers"}}}});
  team.wait(1s);
  answer("escalate", "U2");
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  team.open("POST", first_link);
  EXPECT_EQ(attention(), "acknowledged");
}

TEST_P(Verbs, EscalatingToSomeoneWhoDoesNotAnswerGoesOnWithThePolicy) {
  answer("ack");
  answer("escalate to managers");
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
}

TEST_P(Verbs, AReassignmentHoldsUntilItGoesUnanswered) {
  answer("reassign managers");
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  answer("snooze 90s", "U3");
  team.wait(90s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST_P(Verbs, PassingAPageToSomeoneWhoIsAwaySaysSo) {
  const bool is_api = GetParam() == Way::kAlert || GetParam() == Way::kOwnPages;
  const std::string bob = is_api ? "@U2" : "<@U2>";
  const std::string cy = is_api ? "@U3" : "<@U3>";
  ASSERT_THAT(team.ir("away today to tomorrow", "U3", 0, "DU3"), HasSubstr("You are away"));
  team.wait(1s);
  EXPECT_THAT(answer("escalate to " + cy), HasSubstr("is away, and may not answer"));
  EXPECT_THAT(answer("reassign " + bob, "U3"), Not(HasSubstr("is away")));
  EXPECT_THAT(answer("reassign " + cy, "U2"), HasSubstr("is away, and may not answer"));
}

TEST_P(Verbs, CancelingOnlyMutesAnAlertThatStillFires) {
  EXPECT_THAT(answer("cancel page"), HasSubstr("pages again"));
  team.wait(110s);
  EXPECT_THAT(team.news(), IsEmpty());
  team.wait(10s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

INSTANTIATE_TEST_SUITE_P(Ways, Verbs,
                         testing::Values(Way::kAlert, Way::kDirectMessage, Way::kOwnPages,
                                         Way::kIncident));

TEST(OwnPages, ASnoozeDoesNotCoverAHigherSeverity) {
  Shop team;
  team.trigger("Disk");
  team.say("Disk", "snooze 1h");
  team.recover("Disk");
  team.trigger("Disk", "critical");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy ann"));
}

TEST(OwnPages, AckAnywhereAnswersOnlyTheSendersPages) {
  Shop team(R"({"services": {"db": {"policy": "managers"}}})");
  team.trigger("Disk");
  team.trigger("Down", "critical");
  team.ir("page <@U1>", "U2", 0, "C2");
  team.token = team.token_for("db", "db");
  team.trigger("Replica");
  EXPECT_THAT(team.ir("ack", "U2", 0, "DU2"), HasSubstr("You have no page"));
  EXPECT_THAT(team.ir("ack"),
              AllOf(HasSubstr("Disk"), HasSubstr("Down"), Not(HasSubstr("Replica"))));
  static_cast<void>(team.news());
  team.wait(6min);
  EXPECT_THAT(team.news(), IsEmpty());
  EXPECT_THAT(team.attentions(),
              UnorderedElementsAre("acknowledged", "acknowledged", "unattended"));
}

TEST(OwnPages, UnackAndReassignMeanTheLatestAnswer) {
  Shop team;
  team.trigger("Old");
  team.ir("ack", "U1", 0, "DU1");
  team.trigger("New");
  team.say("New", "snooze 1h");
  EXPECT_THAT(team.ir("unack", "U1", 0, "DU1"), AllOf(HasSubstr("New"), Not(HasSubstr("Old"))));
  team.wait(1s);
  EXPECT_THAT(team.ir("reassign <@U3>", "U1", 0, "DU1"), Not(HasSubstr("Old")));
  team.wait(1s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy ann", "ntfy ann", "ntfy cy"));
  EXPECT_EQ(team.listed("Old")["attention"], "acknowledged");
}

TEST(OwnPages, APageThatWentToTheWrongPersonCanBePassedOnAgain) {
  for (const std::string first : {"escalate to <@U2>", "reassign <@U2>", "escalate"}) {
    for (const std::string place : {"DU1", "C1", "incident"}) {
      SCOPED_TRACE(testing::Message() << first << " in " << place);
      Shop team;
      team.trigger("Old");
      team.ir("ack", "U1", 0, "DU1");
      team.trigger("Disk", place == "incident" ? "critical" : "error");
      team.wait(5s);
      const std::string channel = place == "incident" ? team.only().channel : place;
      team.ir(first, "U1", 0, channel);
      team.wait(2s);
      EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy ann", "ntfy bob"));
      EXPECT_THAT(team.ir("reassign <@U3>", "U1", 1, channel),
                  AllOf(HasSubstr("Disk"), Not(HasSubstr("Old")), Not(HasSubstr("declared"))));
      team.wait(2s);
      EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
      EXPECT_THAT(team.ir("ack", "U2", 0, "DU2"), HasSubstr("You have no page"));
      team.ir("ack", "U3", 0, "DU3");
      team.wait(2s);
      EXPECT_EQ(team.listed("Disk")["attention"], "acknowledged");
      EXPECT_THAT(team.ir("reassign <@U2>", "U1", 0, channel), HasSubstr("now with <@U3>"));
      team.wait(2s);
      EXPECT_THAT(team.news(), IsEmpty());
    }
  }
}

TEST(OwnPages, APersonsPageCanBePassedOnAgainFromElsewhere) {
  Shop team;
  team.ir("page <@U1>", "U3");
  for (const char* text : {"reassign <@U2>", "reassign <@U3>"}) {
    team.wait(2s);
    EXPECT_THAT(team.ir(text, "U1", 0, "DU1"), HasSubstr("Paging"));
  }
  team.wait(2s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob", "ntfy cy"));
  EXPECT_THAT(team.ir("ack", "U2", 0, "DU2"), HasSubstr("You have no page"));
}

TEST(OwnPages, ReassigningWithoutAPageDeclaresNoIncident) {
  Shop team;
  team.trigger("Disk");
  const std::string reply = team.ir("reassign <@U3>", "U2");
  EXPECT_THAT(reply, HasSubstr("You have no page to pass on"));
  team.wait(2s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.act(team.slack.client().press(team.now(), "U2", reply, "Declare and page"));
  team.wait(2s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
}

TEST(OwnPages, ASnoozeInAnotherIncidentReachesThePageAndOutlastsAnAckAfterAFlap) {
  Shop team;
  team.ir("declare Unrelated", "U2");
  team.trigger("Disk");
  EXPECT_THAT(team.ir("snooze 30m"), HasSubstr("Disk"));
  team.recover("Disk");
  team.trigger("Disk");
  team.ir("ack");
  team.wait(70s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(OwnPages, ASnoozeOfOneAlertOutlastsTheLinkInTheMessageAboutItsEarlierFiring) {
  Shop team;
  team.trigger("Disk");
  const std::string link = team.last("ntfy").link();
  team.say("Disk", "snooze 30m");
  team.recover("Disk");
  team.trigger("Disk");
  team.open("POST", link);
  team.wait(70s);
  EXPECT_EQ(team.listed("Disk")["attention"], "muted");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(OwnPages, TheLinkInAnEarlierMessageStopsAnEscalationThatAFastClockHasDated) {
  Shop team;
  team.trigger("Disk");
  const std::string link = team.last("ntfy").link();
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.set_ahead(peer, 20s);
  team.say("Disk", "escalate");
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.set_ahead(peer, 0s);
  EXPECT_EQ(team.listed("Disk")["attention"], "escalating");
  team.open("POST", link);
  team.wait(70s);
  EXPECT_EQ(team.listed("Disk")["attention"], "acknowledged");
}

TEST(OwnPages, TheButtonsOfADirectMessageAnswerItsPage) {
  Shop team;
  team.trigger("Disk");
  const auto press = [&](const std::string& label) {
    team.act(team.slack.client().press(
        team.now(), "U1", R"({"blocks":)" + team.slack.messages("DU1").back().blocks + '}', label,
        "DU1"));
    team.wait(1s);
  };
  press("Snooze 30 min");
  EXPECT_EQ(team.listed("Disk")["attention"], "muted");
  team.trigger("Queue");
  press("Escalate");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy ann", "ntfy bob"));
  team.trigger("Cache");
  team.recover("Cache");
  team.trigger("Cache");
  press("Hold for 8 h");
  EXPECT_EQ(team.listed("Cache")["silence"]["reason"], "maintenance");
}

TEST(OwnPages, OnlyRespondersAndMembersRunCommands) {
  Shop team;
  team.trigger("Disk");
  const std::string path = "/alerts/" + team.listed("Disk").value("id", "") + "/commands";
  for (const std::string& who : {team.token, team.grant("viewer", "reader")})
    EXPECT_EQ(team.call("POST", path, {{"text", "ack"}}, {who}).status, 403);
  const api::Via bob{team.sign_in_from_slack("U2")};
  EXPECT_EQ(team.call("POST", "/people/U1/commands", {{"text", "ack"}}, bob).status, 403);
  EXPECT_THAT(team.say("Disk", "restart it").reply.body, HasSubstr("An alert takes"));
  EXPECT_EQ(team.say("Disk", "reassign nobody").status, 422);
  EXPECT_EQ(team.call("POST", path, json::object()).status, 400);
  EXPECT_EQ(team.call("POST", "/alerts/k0/commands", {{"text", "ack"}}).status, 404);
  EXPECT_EQ(team.listed("Disk")["attention"], "escalating");
}

TEST(StartedPages, UndoCancelsThePageAndNoEarlierChange) {
  Shop team;
  team.ir("declare Down");
  team.ir("add check the disks");
  team.ir("page checkout");
  team.wait(1s);
  EXPECT_THAT(team.ir("undo"), HasSubstr("canceled the page"));
  team.wait(2min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
  EXPECT_THAT(team.ir("list"), HasSubstr("check the disks"));
}

TEST(StartedPages, CanBeSnoozedEscalatedReassignedAndCanceled) {
  Shop team;
  const auto type = [&](const std::string& text, const std::string& user) {
    std::string reply = team.ir(text, user);
    team.wait(1s);
    return reply;
  };
  type("page shop", "U3");
  EXPECT_THAT(type("snooze 2m", "U1"), HasSubstr("snoozed the page"));
  team.wait(2min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy ann"));
  type("escalate", "U1");
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
  type("reassign <@U3>", "U2");
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  type("cancel page", "U2");
  team.wait(6min);
  EXPECT_THAT(team.news(), IsEmpty());
  EXPECT_THAT(type("snooze 1h", "U1"), HasSubstr("reminders"));
  type("escalate to <@U2>", "U1");
  EXPECT_THAT(team.news(), ElementsAre("ntfy bob"));
}

TEST(Snoozes, CoverAFlapThatTheOtherSideOfAPartitionHasPagedFor) {
  Shop team;
  team.trigger("Disk");
  team.split_off(2);
  team.say("Disk", "snooze 5m", {.peer = 2});
  team.recover("Disk");
  team.trigger("Disk");
  team.wait(2s);
  EXPECT_THAT(team.news(), Contains("ntfy ann"));
  team.cluster.heal();
  team.wait(30s);
  static_cast<void>(team.news());
  team.wait(2min);
  EXPECT_EQ(team.listed("Disk").value("attention", ""), "muted");
  EXPECT_THAT(team.news(), IsEmpty());
  for (int seconds = 0; seconds < 180 && team.attentions() == std::vector<std::string>{"muted"};
       ++seconds)
    team.wait(1s);
  team.wait(2s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(Handovers, AreNotRepeatedAfterManyRounds) {
  Shop team(R"({"safeguards": {"repeat_after": "1s"},
      "policies": {"checkout": {"steps": [{"notify": [{"person": "U1"}], "wait": "10s"}]}}})");
  team.trigger("Disk");
  team.say("Disk", "reassign managers");
  team.wait(5min);
  EXPECT_GT(std::ranges::count(team.received(), "ntfy ann"), 18);
  EXPECT_EQ(std::ranges::count(team.received(), "ntfy cy"), 1);
}

TEST(Handoff, ListsWhatStillFires) {
  Shop team(
      R"({"schedules": {"primary": {"layers": [
                    {"start": "2026-01-05", "period": {"weeks": 1}, "participants": ["U1"]}]}},
                "services": {"shop": {"policy": "primary"}}})");
  team.wait(15s);
  team.trigger("Disk");
  team.say("Disk", "ack");
  team.ir("oncall give <@U2|bob> 10m");
  team.wait(15s);
  ASSERT_THAT(team.slack.messages("DU2"), SizeIs(1));
  EXPECT_THAT(team.slack.messages("DU2")[0].blocks, HasSubstr("Disk (acknowledged)"));
}

TEST(Services, TheFirstMessageAcknowledgesAgainAfterAReassignment) {
  Shop shop;
  shop.trigger("disk");
  const std::string link = shop.last("ntfy").link();
  shop.open("POST", link);
  shop.say("disk", "reassign managers");
  ASSERT_EQ(shop.listed("disk")["attention"], "escalating");
  shop.open("POST", link);
  shop.wait(1s);
  EXPECT_EQ(shop.listed("disk")["attention"], "acknowledged");
}

TEST(Services, AStepDoesNotWaitForSomeoneWhoHasLeft) {
  for (const char* severity : {"error", "warning"}) {
    Shop shop;
    shop.trigger("disk", severity);
    ASSERT_THAT(shop.news(), ElementsAre("ntfy ann"));
    shop.apply({{"people", {{"U1", {{"deactivated", "2026-01-01T00:00:00Z"}}}}}});
    shop.wait(2s);
    EXPECT_THAT(shop.news(), ElementsAre("ntfy bob")) << severity;
  }
}

}  // namespace
}  // namespace tests::paging
