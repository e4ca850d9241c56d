// What becomes of a page's direct message, and of the people whom it pages.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

std::vector<std::string> pages_in_dm(Shop& team, const std::string& user = "U1") {
  std::vector<std::string> pages;
  for (const auto& message : team.slack.direct_messages(user)) {
    if (message.metadata.contains("page-")) pages.push_back(message.blocks);
  }
  return pages;
}

auto ends_with_note(const std::string& note) {
  return AllOf(HasSubstr(note), Not(HasSubstr(R"("button")")));
}

TEST(PageMessage, SaysHowItsPageWasAnsweredInPlaceOfItsButtons) {
  const std::pair<const char*, const char*> kAnswers[] = {{"ack", "Acknowledged by"},
                                                          {"snooze 1h", "Snoozed by"},
                                                          {"escalate", "to the next step by"},
                                                          {"reassign managers", "Passed on to"}};
  for (const bool answers_page : {true, false}) {
    for (const auto& [command, note] : kAnswers) {
      Shop team;
      team.trigger("Disk");
      answers_page ? void(team.ir(command, "U1", 0, "DU1")) : void(team.say("Disk", command));
      team.wait(3s);
      EXPECT_THAT(pages_in_dm(team), ElementsAre(AllOf(HasSubstr("Disk"), ends_with_note(note))))
          << command << ' ' << answers_page;
      EXPECT_EQ(team.slack.calls("chat.update"), 1U);
    }
  }
}

TEST(PageMessage, SaysThatItsAlertHasEndedEvenAfterARestartAndAFailure) {
  Shop team;
  team.trigger("Disk");
  team.slack.refuse("chat.update", "internal_error");
  team.recover("Disk");
  team.wait(2s);
  team.trigger("Queue");
  EXPECT_THAT(pages_in_dm(team), SizeIs(2));
  team.stop_until(team.now() + 6s);
  team.slack.refuse("chat.update", "");
  team.wait(30s);
  EXPECT_THAT(pages_in_dm(team),
              ElementsAre(ends_with_note("The alert has ended"), HasSubstr("Acknowledge")));
}

TEST(PageMessage, AndBusyBoardsTogetherStayWithinSlacksLimitForUpdates) {
  Shop team;
  std::vector<std::string> users;
  for (int i = 10; i < 40; ++i) {
    const std::string& user = users.emplace_back('U' + std::to_string(i));
    team.slack.users().add({.id = user});
    team.ir(crdt::concat("page <@", user, ">"), "U1", 0, 'C' + user);
  }
  team.wait(90s);
  for (const std::string& user : users) team.ir("ack", user, 0, 'C' + user);
  const auto work_for_half_a_minute = [&] {
    const auto before = team.slack.calls("chat.update");
    for (const std::string& user : users) team.ir("add more", "U1", 0, 'C' + user);
    team.wait(30s);
    return team.slack.calls("chat.update") - before;
  };
  work_for_half_a_minute();  // It uses up the bursts.
  const crdt::WallTime start = team.now();
  auto calls = work_for_half_a_minute();
  calls += work_for_half_a_minute();
  EXPECT_LE(static_cast<std::int64_t>(calls), 50 * (team.now() - start) / 1min);
  team.wait(3min);
  for (const std::string& user : users)
    EXPECT_THAT(pages_in_dm(team, user), ElementsAre(ends_with_note("Acknowledged by")));
}

TEST(PageMessage, AboutSeveralPagesKeepsItsButtonsWhileOneWaits) {
  Shop team;
  team.slack.refuse("chat.postMessage", "internal_error");
  team.trigger("Disk");
  team.trigger("Queue");
  team.slack.refuse("chat.postMessage", "");
  team.wait(10s);
  ASSERT_THAT(pages_in_dm(team), ElementsAre(HasSubstr("2 pages")));
  team.recover("Disk");
  team.wait(3s);
  EXPECT_THAT(pages_in_dm(team), ElementsAre(HasSubstr(R"("button")")));
  team.say("Queue", "ack");
  team.wait(3s);
  EXPECT_THAT(pages_in_dm(team),
              ElementsAre(AllOf(HasSubstr("has ended"), ends_with_note("Acknowledged by"))));
}

TEST(PageMessage, GainsItsIncidentsChannelAndStillAnswers) {
  Shop team;
  team.slack.refuse("conversations.create", "internal_error");
  team.trigger("Disk", "critical");
  ASSERT_THAT(pages_in_dm(team), ElementsAre(Not(HasSubstr("<#"))));
  team.slack.refuse("conversations.create", "");
  team.wait(10s);
  ASSERT_THAT(pages_in_dm(team), ElementsAre(HasSubstr("<#" + team.only().channel + '>')));
  team.act(team.slack.client().press_in_dm(team.now(), "U1", "Acknowledge"));
  team.wait(3s);
  EXPECT_THAT(pages_in_dm(team),
              ElementsAre(AllOf(HasSubstr("<#"), ends_with_note("Acknowledged by <@U1>"))));
}

TEST(PageMessage, GainsTheChannelOfAnIncidentThatIsDeclaredForItsAlert) {
  Shop team;
  team.trigger("Disk");
  ASSERT_THAT(pages_in_dm(team), ElementsAre(Not(HasSubstr("<#"))));
  team.say("Disk", "declare");
  team.wait(15s);
  EXPECT_THAT(pages_in_dm(team).at(0),
              AllOf(HasSubstr("<#" + team.only().channel + '>'), HasSubstr(R"("button")")));
}

TEST(PagedPeople, AreInvitedOnceForEachPage) {
  Shop team(R"({"policies": {"checkout": {"steps": [
      {"notify": [{"person": "U1"}], "wait": "1m"},
      {"notify": [{"person": "U1"}, {"person": "U2"}], "wait": "5m"}]}}})");
  team.trigger("Disk", "critical");
  team.wait(10s);
  const std::string channel = team.only().channel;
  const auto is_in = [&](const char* user) {
    return team.slack.directory().at(channel).contains(user);
  };
  EXPECT_TRUE(is_in("U1"));
  EXPECT_FALSE(is_in("U2"));
  team.slack.people().set_member(team.now(), channel, "U1", false);
  team.run();
  team.wait(1min);
  EXPECT_FALSE(is_in("U1"));
  EXPECT_TRUE(is_in("U2"));
  team.ir("page <@U1>", "U2", 0, channel);
  team.wait(5s);
  EXPECT_TRUE(is_in("U1"));
}

TEST(PagedPeople, AreInvitedToAChannelThatPeopleMadeOnlyIfItIsPublic) {
  Shop team;
  for (const bool is_private : {false, true}) {
    const std::string channel = is_private ? "CHUSH" : "COPS";
    team.slack.directory().add({channel, "", is_private, {"U1", slack::fake::kBotUserId}});
    team.ir("declare Down", "U1", 0, channel);
    team.ir("page <@U2>", "U1", 0, channel);
    team.wait(10s);
    EXPECT_EQ(team.slack.directory().at(channel).contains("U2"), !is_private);
  }
}

}  // namespace
}  // namespace tests::paging
