// How people find an incident: invitations, links, the topic, threads and confirmations.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/node/replica/incident/team.h"

namespace tests::incident {
namespace {

using namespace std::chrono_literals;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::IsSupersetOf;
using testing::Not;

const std::string kNewChannel = "CNEW1";

// The blocks of the app's messages in one thread, or outside all threads.
std::vector<std::string> in_thread(Team& team, const std::string& channel, const std::string& ts) {
  std::vector<std::string> found;
  for (const auto& message : team.slack.messages(channel)) {
    const bool shown = message.user == slack::fake::kBotUserId && message.seen_by.empty();
    if (shown && message.thread_ts == ts) found.push_back(message.blocks + message.text);
  }
  return found;
}

TEST(Onboarding, ALaterAppointeeIsInvitedOnceUnlessTheyLeft) {
  for (const std::string flag : {"--new", "--private"}) {
    Team team;
    team.ir("declare " + flag + " Checkout is down");
    team.run();
    team.ir("roll back <@U2|bob>\nrole comms <@U3|cy>", "U1", 1, kNewChannel);
    team.run();
    const auto members = [&] { return team.slack.directory().at(kNewChannel).members; };
    EXPECT_THAT(members(), IsSupersetOf({"U1", "U2", "U3"}));
    team.slack.people().set_member(team.now(), kNewChannel, "U2", false);
    team.run(2min);
    EXPECT_THAT(members(), Not(Contains("U2")));
    team.ir("lead <@U2|bob>", "U1", 2, kNewChannel);
    team.run();
    EXPECT_THAT(members(), Contains("U2"));
    EXPECT_EQ(team.slack.calls("conversations.invite"), 3U);
  }
}

TEST(Onboarding, NobodyIsInvitedToAChannelThatMusterDidNotCreate) {
  Team team;
  team.ir("declare Checkout is down <@U2|bob>");
  team.run();
  EXPECT_EQ(team.slack.calls("conversations.invite"), 0U);
}

TEST(Onboarding, AFailedInvitationIsReportedToTheAppointingUser) {
  Team team;
  team.ir("declare --new Checkout is down");
  team.run();
  team.slack.refuse("conversations.invite", "ura_max_channels");
  team.ir("lead <@U2|bob>", "U1", 0, kNewChannel);
  team.run(3min);
  EXPECT_THAT(team.dms("U1"), ElementsAre(AllOf(HasSubstr("couldn't invite <@U2>"),
                                                HasSubstr("ura_max_channels"))));
}

TEST(Onboarding, TheDeclarerIsNotifiedIfTheFirstLeadCannotBeInvited) {
  Team team;
  team.ir("declare --new Checkout is down <@U9|gone>");
  team.run(1min);
  EXPECT_THAT(team.slack.directory().at(kNewChannel).members, Contains("U1"));
  EXPECT_THAT(team.dms("U1"), Contains(HasSubstr("couldn't invite <@U9>")));
}

TEST(Onboarding, PeopleAreInvitedToAChannelThatTheAppHasYetToJoin) {
  Team team;
  team.configure("playbooks/all", R"({"match": {}, "invite": "U3"})");
  team.slack.directory().add({.id = "CLOBBY", .members = {"U1"}});
  team.ir("declare Checkout is down\npage <@U2|bob>", "U1", 0, "CLOBBY");
  team.run(10s);
  EXPECT_THAT(team.slack.directory().at("CLOBBY").members, IsSupersetOf({"U2", "U3"}));
  EXPECT_THAT(team.dms("U1"), Not(Contains(HasSubstr("couldn't invite"))));
  EXPECT_THAT(team.posts("notice", "CLOBBY"), Not(Contains(HasSubstr("couldn't invite"))));
}

TEST(Onboarding, InvitationsWaitUntilSomeoneLetsTheAppIn) {
  Team team;
  team.slack.directory().add({.id = "CLOBBY", .members = {"U1"}});
  team.slack.refuse("conversations.join", "restricted_action");
  team.ir("declare Checkout is down\npage <@U2|bob>", "U1", 0, "CLOBBY");
  team.run(2min);
  team.slack.people().invite_bot(team.now(), "CLOBBY", "U1");
  team.run(10s);
  EXPECT_THAT(team.slack.directory().at("CLOBBY").members, Contains("U2"));
}

// The paged person has the last id, one invitee is there already, and Slack refuses another.
TEST(Onboarding, ACrowdDoesNotDelayTheResponder) {
  Team team;
  nlohmann::json crowd{"U0GONE"};
  for (int i = 100; i < 199; ++i) {
    crowd.push_back('U' + std::to_string(i));
    team.slack.users().add({crowd.back().get<std::string>()});
  }
  team.configure("teams/crowd", nlohmann::json{{"members", crowd}}.dump());
  team.configure("playbooks/all", R"({"match": {}, "invite": [{"team": "crowd"}]})");
  team.slack.directory().add({.id = "CLOBBY", .members = {slack::fake::kBotUserId, "U1", "U100"}});
  team.ir("declare Checkout is down\npage <@U2|bob>", "U1", 0, "CLOBBY");
  team.run(5s);
  EXPECT_THAT(team.slack.directory().at("CLOBBY").members,
              AllOf(Contains("U2"), testing::SizeIs(102)));
  team.run(1min);
  EXPECT_EQ(team.slack.calls("conversations.invite"), 2U);
  std::string told;
  for (const auto& texts : {team.dms("U1"), team.posts("notice", "CLOBBY")}) {
    for (const std::string& text : texts) told += text;
  }
  EXPECT_THAT(told, AllOf(HasSubstr("couldn't invite <@U0GONE>"), HasSubstr("user_not_found"),
                          Not(HasSubstr("couldn't invite <@U1"))));
}

TEST(Onboarding, EachPersonOfARefusedInvitationHasTheirOwnReason) {
  Team team;
  team.configure("playbooks/all", R"({"match": {}, "invite": ["U0GONE", "U3"]})");
  team.ir("declare Checkout is down");
  team.run(1min);
  std::string told;
  for (const auto& texts : {team.dms("U1"), team.posts("notice")}) {
    for (const std::string& text : texts) told += text;
  }
  EXPECT_THAT(
      told, AllOf(HasSubstr("couldn't invite <@U0GONE>"), Not(HasSubstr("couldn't invite <@U3"))));
}

TEST(Onboarding, ThePlaceOfADeclarationAndTheNewChannelLinkToEachOther) {
  Team team;
  const std::string parent = team.slack.people().say(team.now(), "C1", "U2", "orders fail");
  team.slack.people().say(team.now(), "C1", "U1", "<@UMUSTER> declare --new Größe: 決済障害",
                          parent);
  team.run(1min);
  EXPECT_THAT(in_thread(team, "C1", parent), ElementsAre(HasSubstr("<#" + kNewChannel + '>')));
  EXPECT_THAT(team.posts("notice", kNewChannel), Contains(HasSubstr("|a thread> in <#C1>")));
  const slack::fake::SlackChannel& channel = team.slack.directory().at(kNewChannel);
  EXPECT_THAT(channel.name, HasSubstr("-grösse-決済障害-"));
  EXPECT_THAT(channel.topic, HasSubstr("Größe: 決済障害"));
}

TEST(Onboarding, OnlyAPublicChannelIsLinkedAndTheAppJoinsToDoSo) {
  Team team;
  team.slack.directory().add({.id = "CLOBBY", .members = {"U1"}});
  team.ir("declare --private Data leak", "U1", 0, "CLOBBY");
  team.run(1min);
  EXPECT_THAT(in_thread(team, "CLOBBY", ""), IsEmpty());
  team.ir("declare --new Checkout is down", "U1", 0, "CLOBBY");
  team.run(1min);
  EXPECT_THAT(in_thread(team, "CLOBBY", ""), ElementsAre(HasSubstr("Follow it in <#CNEW2>")));
}

TEST(Onboarding, ANewcomerGetsAPrivateSummaryOfAnOpenIncident) {
  Team team;
  team.ir("declare --new Checkout is down sev 1");
  team.run();
  team.ir("update: rolling back", "U1", 0, kNewChannel);
  team.slack.people().set_member(team.now(), kNewChannel, "U2", true);
  team.run();
  EXPECT_THAT(team.last_ephemeral("U2"),
              AllOf(HasSubstr("SEV1 · Checkout is down"), HasSubstr("rolling back")));
  team.ir("resolve", "U1", 0, kNewChannel);
  team.slack.people().set_member(team.now(), kNewChannel, "U3", true);
  team.run();
  EXPECT_EQ(team.last_ephemeral("U3"), "");
}

TEST(Onboarding, SeverityAndResolutionAreRepliesToTheAnnouncement) {
  Team team;
  team.configure("settings", R"({"announcements": "CANNOUNCE"})");
  for (const char* text : {"declare Checkout is down sev 2", "title: Cart", "sev 1", "resolve"}) {
    team.ir(text);
    team.run();
  }
  team.run(2min);
  const std::string summary = team.slack.messages("CANNOUNCE").at(0).ts;
  EXPECT_THAT(in_thread(team, "CANNOUNCE", summary),
              ElementsAre(HasSubstr("SEV1"), HasSubstr("is resolved")));
  EXPECT_THAT(in_thread(team, "CANNOUNCE", ""), testing::SizeIs(1));
}

TEST(Onboarding, AReactionIsConfirmedWithAnother) {
  Team team;
  team.ir("declare Checkout is down");
  const std::string ts = team.slack.people().say(team.now(), "C1", "U2", "check the disks");
  const auto own_reactions = [&] {
    team.run();
    std::vector<std::string> names;
    for (const auto& message : team.slack.messages("C1")) {
      for (const auto& [name, users] : message.reactions) {
        if (users.contains(slack::fake::kBotUserId)) names.push_back(name);
      }
    }
    return names;
  };
  team.slack.people().react(team.now(), "C1", "U1", ts, "pushpin");
  team.slack.people().react(team.now(), "C1", "U1", ts, "ballot_box_with_check");
  EXPECT_THAT(own_reactions(), ElementsAre("clipboard", "memo"));
  team.slack.people().unreact(team.now(), "C1", "U1", ts, "pushpin");
  EXPECT_THAT(own_reactions(), ElementsAre("clipboard"));
}

std::string event_of(Team& team, nlohmann::json event) {
  event["channel"] = "C1";
  return nlohmann::json{{"type", "event_callback"},
                        {"team_id", "T1"},
                        {"api_app_id", "A1"},
                        {"event_time", team.now().time_since_epoch() / 1s},
                        {"event", event}}
      .dump();
}

TEST(Onboarding, AWorkflowCanMakeChangesAndAnotherAppCannot) {
  Team team;
  const auto mention = [&](const std::string& text, const char* marker) {
    const std::string ts = team.slack.people().say(team.now(), "C1", "U2", "placeholder");
    team.act(event_of(team, {{"type", "app_mention"},
                             {"bot_id", "B7"},
                             {marker, "Wf01"},
                             {"ts", ts},
                             {"text", "<@UMUSTER> " + text}}));
    return in_thread(team, "C1", ts);
  };
  EXPECT_THAT(mention("declare From an app", "app_id"), IsEmpty());
  EXPECT_THAT(mention("declare From a workflow sev 2", "workflow_id"), IsEmpty());
  EXPECT_THAT(team.ir("status"), HasSubstr("SEV2 · From a workflow"));
  EXPECT_THAT(mention("sev 9", "workflow_id"), ElementsAre(HasSubstr("no such severity")));
  EXPECT_THAT(mention("web", "workflow_id"), ElementsAre(HasSubstr("can only run commands")));
  EXPECT_THAT(mention("maintenance end shop", "workflow_id"),
              ElementsAre(HasSubstr("can only run commands")));
  EXPECT_THAT(mention("thanks", "workflow_id"), ElementsAre(HasSubstr("• add thanks")));
  EXPECT_THAT(mention("purge the queue", "workflow_id"), IsEmpty());
  EXPECT_THAT(team.ir("list"), HasSubstr("purge the queue"));
  for (const char* text : {"resolve", "declare Another"})
    EXPECT_THAT(mention(text, "workflow_id"), IsEmpty());
  EXPECT_THAT(mention("previous reopen", "workflow_id"),
              ElementsAre(HasSubstr("only the channel's current incident")));
}

TEST(Onboarding, APinnedMessageOfAnAppNamesIt) {
  Team team;
  team.ir("declare Checkout is down");
  const nlohmann::json message{{"ts", "1790000000.000100"},
                               {"bot_id", "B7"},
                               {"bot_profile", {{"name", "Deploy <bot>"}}},
                               {"text", "v2 is live"}};
  team.act(event_of(team, {{"type", "pin_added"},
                           {"user", "U1"},
                           {"item", {{"type", "message"}, {"message", message}}}}));
  EXPECT_THAT(team.ir("timeline"),
              AllOf(HasSubstr("The app Deploy &lt;bot&gt;"), HasSubstr("v2 is live")));
}

}  // namespace
}  // namespace tests::incident
