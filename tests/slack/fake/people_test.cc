#include "slack/fake/channels/people.h"

#include "tests/slack/fake/fixture.h"

namespace {

class FakePeople : public tests::FakeSlackTest {
 protected:
  Json only_event() {
    std::vector<Json> all = envelopes();
    EXPECT_EQ(all.size(), 1u);
    return all.at(0)["event"];
  }
  std::string say_quietly(const std::string& text, const std::string& thread = {}) {
    std::string ts = api.people().say(now, "C1", "U1", text, thread);
    envelopes();
    return ts;
  }
};

TEST_F(FakePeople, AMentionArrivesAsTwoEvents) {
  const std::string parent = say_quietly("parent");
  const std::string ts = api.people().say(now, "C1", "U2", "<@UMUSTER> list", parent);
  std::vector<Json> all = envelopes();
  ASSERT_EQ(all.size(), 2u);
  EXPECT_EQ(all[0]["event"]["type"], "message");
  EXPECT_EQ(all[0]["event"]["channel_type"], "channel");
  EXPECT_EQ(all[1]["event"]["type"], "app_mention");
  EXPECT_NE(all[0]["event_id"], all[1]["event_id"]);
  for (Json& envelope : all) {
    EXPECT_EQ(envelope["event"]["ts"], ts);
    EXPECT_EQ(envelope["event"]["thread_ts"], parent);
    EXPECT_EQ(envelope["authorizations"][0]["user_id"], "UMUSTER");
    EXPECT_EQ(envelope["authorizations"][0]["is_bot"], true);
  }
  api.people().say(now, "DU1", "U1", "<@UMUSTER> list");
  EXPECT_EQ(only_event()["channel_type"], "im");
}

TEST_F(FakePeople, RepliesStayOutOfTheHistory) {
  const std::string parent = say_quietly("parent");
  post("chat.postMessage", {{"channel", "C1"}, {"text", "reply"}, {"thread_ts", parent}});
  post("chat.postEphemeral",
       {{"channel", "C1"}, {"user", "U1"}, {"text", "only you"}, {"thread_ts", parent}});
  Json history = form("conversations.history", "channel=C1")["messages"];
  ASSERT_EQ(history.size(), 1u);
  EXPECT_EQ(history[0]["reply_count"], 1);
  EXPECT_EQ(form("conversations.replies", "channel=C1&ts=" + parent)["messages"].size(), 2u);
  EXPECT_EQ(api.ephemeral_messages("U1").at(0).thread_ts, parent);
}

TEST_F(FakePeople, EditsAndDeletionsCarryThePreviousMessage) {
  const std::string ts = say_quietly("old");
  api.people().edit(now, "C1", ts, "new");
  Json changed = only_event();
  EXPECT_EQ(changed["subtype"], "message_changed");
  EXPECT_EQ(changed["message"]["ts"], ts);
  EXPECT_EQ(changed["message"]["text"], "new");
  EXPECT_GT(changed["message"]["edited"].value("ts", ""), ts);
  EXPECT_EQ(changed["previous_message"]["text"], "old");
  api.people().erase(now, "C1", ts);
  Json deleted = only_event();
  EXPECT_EQ(deleted["subtype"], "message_deleted");
  EXPECT_EQ(deleted["deleted_ts"], ts);
  EXPECT_TRUE(api.messages("C1").empty());
}

TEST_F(FakePeople, ADeletedParentBecomesATombstone) {
  const std::string parent = say_quietly("parent");
  say_quietly("reply", parent);
  api.people().erase(now, "C1", parent);
  EXPECT_EQ(only_event()["message"]["subtype"], "tombstone");
}

TEST_F(FakePeople, TheAppsOwnPinsCauseEventsOnlyOnRequest) {
  const std::string ts = say_quietly("disk full");
  api.people().pin(now, "C1", "U2", ts);
  Json added = only_event();
  EXPECT_EQ(added["type"], "pin_added");
  EXPECT_EQ(added["channel_id"], "C1");
  EXPECT_EQ(added["item"]["message"]["text"], "disk full");
  api.people().unpin(now, "C1", "U2", ts);
  EXPECT_EQ(only_event()["has_pins"], false);
  form("pins.add", "channel=C1&timestamp=" + ts);
  EXPECT_TRUE(api.events().empty());
  api.setup().own_events = true;
  form("pins.remove", "channel=C1&timestamp=" + ts);
  EXPECT_EQ(only_event()["user"], "UMUSTER");
}

TEST_F(FakePeople, AReactionNamesAMessageThatTheAppMustFetch) {
  const std::string ts = say_quietly("disk full");
  api.people().react(now, "C1", "U2", ts, "memo");
  api.people().react(now, "C1", "U2", ts, "memo");
  EXPECT_EQ(only_event()["item"], (Json{{"type", "message"}, {"channel", "C1"}, {"ts", ts}}));
  Json message = form("reactions.get", "channel=C1&timestamp=" + ts)["message"];
  EXPECT_EQ(message["text"], "disk full");
  EXPECT_EQ(message["reactions"][0]["users"], Json::array({"U2"}));
  api.people().unreact(now, "C1", "U2", ts, "memo");
  EXPECT_EQ(only_event()["type"], "reaction_removed");
  EXPECT_TRUE(api.messages("C1").front().reactions.empty());
}

TEST_F(FakePeople, NothingIsReportedUntilTheBotIsInvited) {
  api.expel("C1");
  const std::string ts = api.people().say(now, "C1", "U1", "<@UMUSTER> hello");
  api.people().pin(now, "C1", "U1", ts);
  api.people().react(now, "C1", "U1", ts, "memo");
  api.people().invite_bot(now, "C1", "U1");
  Json joined = only_event();
  EXPECT_EQ(joined["type"], "member_joined_channel");
  EXPECT_EQ(joined["user"], "UMUSTER");
  EXPECT_EQ(joined["inviter"], "U1");
}

TEST_F(FakePeople, AChannelBecomesPrivateAndGetsANewId) {
  api.people().convert_to_private(now, "C1", "U1");
  Json converted = only_event();
  EXPECT_EQ(converted["subtype"], "channel_convert_to_private");
  EXPECT_EQ(converted["channel_type"], "group");
  api.people().change_channel_id(now, "C1", "C2");
  EXPECT_EQ(only_event()["new_channel_id"], "C2");
  EXPECT_EQ(form("conversations.info", "channel=C1")["error"], "channel_not_found");
  EXPECT_EQ(form("conversations.info", "channel=C2")["channel"]["is_private"], true);
  EXPECT_EQ(api.messages("C2").size(), 1u);
}

TEST_F(FakePeople, AnEventFromAnotherWorkspaceKeepsTheAuthorization) {
  api.setup().enterprise = "E1";
  api.setup().other_team = "T2";
  api.people().open_home(now, "U1");
  Json envelope = envelopes().at(0);
  EXPECT_EQ(envelope["event"]["type"], "app_home_opened");
  EXPECT_EQ(envelope["event"]["tab"], "home");
  EXPECT_EQ(envelope["team_id"], "T2");
  EXPECT_EQ(envelope["authorizations"][0]["team_id"], "T1");
}

}  // namespace
