// Commands from two sides of a partition count as on one peer, or their authors are told.
#include <tuple>

#include "slack/base/text/calendar.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

constexpr const char* kCrossedRota = R"({"schedules": {"rota": {"layers":
    [{"start": "2026-09-21T09:00", "period": {"weeks": 1}, "participants": ["U1", "U2",
      "U3"]}]}}})";

std::vector<std::string> crossings_told(Pager& team, const std::string& user) {
  std::vector<std::string> told;
  for (const auto& message : team.slack.direct_messages(user)) {
    if (message.blocks.contains("These crossed")) told.push_back(message.blocks);
  }
  return told;
}

// The peers have yet to notice it.
void cut_third_peer(Pager& team) {
  team.wait(2s);
  team.cluster.cut(0, 2);
  team.cluster.cut(1, 2);
}

void heal_and_settle(Pager& team) {
  team.cluster.heal();
  team.wait(20s);
}

enum class AnswerWay { kAlert, kOwnPages };

// How Ann answers on the first side, and on the second.
struct CrossedAnswer : testing::TestWithParam<std::tuple<AnswerWay, AnswerWay>> {
  CrossedAnswer() { team.trigger("Disk"); }

  void answer(const std::string& text, std::size_t peer) {
    const AnswerWay way = peer == 0 ? std::get<0>(GetParam()) : std::get<1>(GetParam());
    if (way == AnswerWay::kAlert) {
      team.say("Disk", text, {ann, peer});
    } else {
      team.write("POST", "/people/me/commands", {{"text", text}}, {ann, peer});
    }
    team.wait(1s);
  }

  Shop team;
  std::string ann = team.sign_in_from_slack("U1");
};

TEST_P(CrossedAnswer, AnUnackCountsWhereTheAnswerIsUnknown) {
  cut_third_peer(team);
  answer("ack", 0);
  answer("unack", 2);
  heal_and_settle(team);
  for (const std::size_t peer : {0, 2})
    EXPECT_EQ(team.listed("Disk", peer)["attention"], "escalating");
  EXPECT_THAT(crossings_told(team, "U1"), ElementsAre(HasSubstr("Disk is not acknowledged")));
}

TEST_P(CrossedAnswer, AnAckCountsWhereItLooksLikeARepeat) {
  answer("ack", 0);
  cut_third_peer(team);
  answer("unack", 0);
  answer("ack", 2);
  heal_and_settle(team);
  EXPECT_EQ(team.listed("Disk")["attention"], "acknowledged");
  answer("unack", 0);
  team.wait(10s);
  EXPECT_EQ(team.listed("Disk")["attention"], "escalating");
}

TEST_P(CrossedAnswer, ARepeatUndoesNothingThatCameLater) {
  answer("ack", 0);
  cut_third_peer(team);
  answer("ack", 2);
  answer("unack", 0);
  heal_and_settle(team);
  EXPECT_EQ(team.listed("Disk")["attention"], "escalating");
  EXPECT_THAT(crossings_told(team, "U1"), IsEmpty());
}

TEST_P(CrossedAnswer, ARepeatExtendsNoMute) {
  answer("ack", 0);
  const json before = team.listed("Disk").at("silence");
  cut_third_peer(team);
  answer("ack", 0);
  answer("ack", 2);
  heal_and_settle(team);
  EXPECT_EQ(team.listed("Disk").at("silence"), before);
}

TEST_P(CrossedAnswer, AnAckOnBothSidesCountsFromTheFirst) {
  cut_third_peer(team);
  answer("ack", 0);
  const json first = team.listed("Disk").at("silence");
  team.wait(10s);
  answer("ack", 2);
  heal_and_settle(team);
  for (const std::size_t peer : {0, 2}) EXPECT_EQ(team.listed("Disk", peer).at("silence"), first);
  EXPECT_THAT(crossings_told(team, "U1"), IsEmpty());
}

TEST_P(CrossedAnswer, NobodyIsToldWithoutAFault) {
  for (const char* text : {"unack", "ack", "snooze 5m", "escalate"}) {
    answer(text, 0);
    answer("unack", 2);
  }
  team.wait(10s);
  EXPECT_THAT(crossings_told(team, "U1"), IsEmpty());
}

const auto kAnswerWays = testing::Values(AnswerWay::kAlert, AnswerWay::kOwnPages);
INSTANTIATE_TEST_SUITE_P(Ways, CrossedAnswer, testing::Combine(kAnswerWays, kAnswerWays));

TEST(Crossings, ARepeatedAckByLinkCountsAndCoversNoOtherAlert) {
  Shop team;
  team.trigger("Disk");
  const std::string link = team.last("ntfy").link();
  team.open("POST", link);
  cut_third_peer(team);
  team.say("Disk", "unack");
  team.trigger("Queue");
  team.open("POST", link, 2);
  heal_and_settle(team);
  EXPECT_EQ(team.listed("Disk")["attention"], "acknowledged");
  EXPECT_EQ(team.listed("Queue")["attention"], "escalating");
}

TEST(Crossings, WhoeverAnswersAnAlertThatTheOtherSideClosedIsToldWithoutSlack) {
  Shop team("{}", [](slack::AppSettings& settings) { settings.has_slack = false; });
  team.trigger("Disk");
  const std::string link = team.last("ntfy").link();
  cut_third_peer(team);
  team.say("Disk", "close");
  team.open("POST", link, 2);
  heal_and_settle(team);
  EXPECT_THAT(team.notices,
              Contains(testing::Property(&Request::text, AllOf(HasSubstr("closed the alert"),
                                                               HasSubstr("Disk has ended")))));
}

TEST(Crossings, SnoozeOffInADirectMessageEndsAnUnseenSnoozeButNoAcknowledgement) {
  for (const bool snoozes : {true, false}) {
    Shop team;
    team.trigger("Disk");
    cut_third_peer(team);
    team.ir(snoozes ? "snooze 1h" : "ack", "U1", 0, "DU1");
    team.wait(100ms);
    team.ir("snooze off", "U1", 2, "DU1");
    heal_and_settle(team);
    EXPECT_EQ(team.listed("Disk")["attention"], snoozes ? "escalating" : "acknowledged");
  }
}

TEST(Crossings, APeerWithoutThePageSaysThatItHasNotEscalatedIt) {
  Shop team;
  team.split_off(2);
  team.trigger("Disk");
  EXPECT_THAT(team.open("POST", team.last("ntfy").link() + "&do=escalate", 2).body,
              HasSubstr("Nothing was changed"));
}

TEST(Crossings, AllWhomTwoOverridesConcernAreToldWhoIsOnCall) {
  Shop team(kCrossedRota);
  cut_third_peer(team);
  team.ir("oncall give <@U2|bob> 2h");
  team.wait(1s);
  team.ir("oncall take", "U3", 2);
  heal_and_settle(team);
  for (const char* user : {"U1", "U2", "U3"})
    EXPECT_THAT(crossings_told(team, user), ElementsAre(HasSubstr("*rota* is <@U3> from")));
}

TEST(Crossings, OverridesForDifferentTimesNeedNoNotice) {
  Shop team(kCrossedRota);
  cut_third_peer(team);
  team.ir("oncall take 1h", "U2");
  team.write("POST", "/schedules/rota/overrides",
             {{"person", "U3"},
              {"start", slack::timestamp_text(team.now() + 2h)},
              {"end", slack::timestamp_text(team.now() + 3h)}},
             {.peer = 2});
  heal_and_settle(team);
  EXPECT_THAT(crossings_told(team, "U2"), IsEmpty());
}

TEST(Crossings, WhoeverWithdrawsASwapIsToldThatItWasAccepted) {
  Shop team(kCrossedRota);
  team.ir("oncall swap");
  cut_third_peer(team);
  team.ir("oncall withdraw");
  team.wait(1s);
  team.ir("oncall accept", "U2", 2);
  heal_and_settle(team);
  EXPECT_THAT(crossings_told(team, "U1"),
              ElementsAre(AllOf(HasSubstr("withdrew"), HasSubstr("*rota* is <@U2> from"))));
}

TEST(Crossings, TheEndOfMaintenanceCountsForEarlierWindowsOnly) {
  for (const bool ends_last : {true, false}) {
    Shop team;
    cut_third_peer(team);
    team.ir(ends_last ? "maintenance shop 1h" : "maintenance end shop");
    team.wait(1s);
    team.ir(ends_last ? "maintenance end shop" : "maintenance shop 1h", "U2", 2);
    heal_and_settle(team);
    EXPECT_THAT(team.read("/maintenance")["windows"], SizeIs(ends_last ? 0 : 1));
    EXPECT_THAT(crossings_told(team, "U1"), SizeIs(ends_last ? 1 : 0));
  }
}

TEST(Crossings, MaintenanceStartsOnAPeerThatHasNotHeardFromAnother) {
  Shop team;
  team.cluster.crash(2);
  for (const std::size_t peer : {0, 1}) team.cluster.crash(peer);
  for (const std::size_t peer : {0, 1}) team.cluster.start(peer);
  team.wait(30s);
  EXPECT_THAT(team.ir("maintenance shop 1h"),
              testing::AllOf(HasSubstr("Maintenance holds"), HasSubstr("out of reach")));
}

TEST(Crossings, TheEndOfMaintenanceSaysThatItWillCountElsewhere) {
  Shop team;
  EXPECT_THAT(team.ir("maintenance end shop"), Not(HasSubstr("started there")));
  team.split_off(2);
  EXPECT_THAT(team.ir("maintenance end shop"), HasSubstr("started there"));
  EXPECT_THAT(team.ir("maintenance end shpo"), Not(HasSubstr("started there")));
}

TEST(Crossings, APublisherIsToldThatAnotherUpdateHasUndoneTheResolution) {
  Shop team(R"({"status_page": {"title": "Acme", "url": "https://status.test/",
      "publishers": ["U1"], "components": {"web": "Website"}}})");
  const std::string ann = team.sign_in_from_slack("U1");
  const json first = team.write("POST", "/status/incidents",
                                {{"title", "Errors"}, {"status", "identified"}, {"body", "Hm."}});
  const std::string path = "/status/incidents/" + first["incident"].value("id", "") + "/updates";
  cut_third_peer(team);
  team.write("POST", path, {{"status", "resolved"}, {"body", "Over."}}, {ann});
  team.wait(1s);
  team.write("POST", path, {{"body", "More soon."}}, {.peer = 2});
  heal_and_settle(team);
  EXPECT_THAT(crossings_told(team, "U1"),
              ElementsAre(AllOf(HasSubstr("as Resolved"), HasSubstr("as Identified: "))));
}

}  // namespace
}  // namespace tests::paging
