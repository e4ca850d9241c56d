#include "slack/fake/channels/directory.h"

#include "tests/slack/fake/fixture.h"

namespace {

using slack::fake::kBotUserId;

class FakeDirectory : public tests::FakeSlackTest {
 protected:
  FakeDirectory() {
    api.setup().rate_limits = false;
    api.directory().add({"COPEN", "open", false, {"U1"}});
    api.directory().add({"CSECRET", "secret", true, {"U1"}});
    api.directory().add({"CSHARED", "shared", true, {"U1", kBotUserId}});
  }

  std::string error(const std::string& method, const std::string& body) {
    return form(method, body).value("error", "");
  }
  std::string listed(const std::string& body) {
    const Json answer = form("users.conversations", body);
    std::string ids;
    for (const Json& channel : answer["channels"]) ids += channel.value("id", "") + " ";
    return ids;
  }
};

TEST_F(FakeDirectory, AnUnknownChannelIsPublicAndContainsEveryone) {
  Json channel = form("conversations.info", "channel=C9")["channel"];
  EXPECT_EQ(channel["name"], "c9");
  EXPECT_EQ(channel["is_private"], false);
  EXPECT_EQ(channel["is_member"], true);
  EXPECT_EQ(error("chat.postEphemeral", "channel=C9&user=U7&text=x"), "");
}

TEST_F(FakeDirectory, TheBotJoinsPublicChannelsAndCannotSeePrivateOnes) {
  EXPECT_EQ(form("conversations.info", "channel=COPEN")["channel"]["is_member"], false);
  for (const char* method : {"chat.postMessage", "chat.postEphemeral", "conversations.history"}) {
    EXPECT_EQ(error(method, "channel=COPEN&user=U1&text=x"), "not_in_channel");
    EXPECT_EQ(error(method, "channel=CSECRET&user=U1&text=x"), "channel_not_found");
  }
  EXPECT_EQ(error("conversations.info", "channel=CSECRET"), "channel_not_found");
  EXPECT_EQ(error("conversations.join", "channel=CSECRET"), "channel_not_found");
  EXPECT_EQ(error("conversations.join", "channel=CSHARED"),
            "method_not_supported_for_channel_type");
  EXPECT_EQ(error("conversations.join", "channel=COPEN"), "");
  EXPECT_EQ(form("conversations.join", "channel=COPEN")["warning"], "already_in_channel");
  EXPECT_EQ(error("chat.postMessage", "channel=COPEN&text=x"), "");
  EXPECT_EQ(error("chat.postEphemeral", "channel=COPEN&user=U2&text=x"), "user_not_in_channel");
  EXPECT_TRUE(api.events().empty());
}

TEST_F(FakeDirectory, AnArchivedChannelCanOnlyBeRead) {
  api.directory().at("C1").archived = true;
  EXPECT_EQ(error("chat.postMessage", "channel=C1&text=x"), "is_archived");
  EXPECT_EQ(error("conversations.join", "channel=C1"), "is_archived");
  EXPECT_EQ(error("conversations.history", "channel=C1"), "");
  EXPECT_EQ(listed(""), "C1 ");
  EXPECT_EQ(listed("exclude_archived=true"), "");
}

TEST_F(FakeDirectory, CreatesChannelsWithValidAndUnusedNames) {
  EXPECT_EQ(error("conversations.create", "name="), "invalid_name_required");
  EXPECT_EQ(error("conversations.create", "name=Db+down"), "invalid_name_specials");
  EXPECT_EQ(error("conversations.create", "name=--"), "invalid_name_punctuation");
  EXPECT_EQ(error("conversations.create", "name=" + std::string(81, 'a')),
            "invalid_name_maxlength");
  EXPECT_EQ(error("conversations.create", "name=secret"), "name_taken");
  Json created = post("conversations.create", {{"name", "inc-1"}, {"is_private", true}});
  const slack::fake::SlackChannel* channel = api.directory().named("inc-1");
  ASSERT_NE(channel, nullptr);
  EXPECT_EQ(created["channel"]["id"], channel->id);
  EXPECT_TRUE(channel->is_private && channel->contains(kBotUserId) && !channel->contains("U1"));
  api.refuse("conversations.create", "restricted_action");
  EXPECT_EQ(error("conversations.create", "name=inc-2"), "restricted_action");
}

TEST_F(FakeDirectory, AnOrganizationTokenMustNameTheWorkspace) {
  api.setup().enterprise = "E1";
  api.setup().organization_install = true;
  EXPECT_EQ(error("conversations.create", "name=a"), "missing_argument");
  EXPECT_EQ(error("users.conversations", "user=U1"), "missing_argument");
  EXPECT_EQ(error("conversations.create", "name=a&team_id=T1"), "");
}

TEST_F(FakeDirectory, InvitesNobodyAfterOneInvalidUserUnlessForced) {
  EXPECT_EQ(error("conversations.invite", "channel=COPEN&users=U2"), "not_in_channel");
  EXPECT_EQ(error("conversations.invite", "channel=CSHARED&users=UMUSTER"), "cant_invite_self");
  EXPECT_EQ(error("conversations.invite", "channel=CSHARED&users=U9"), "user_not_found");
  EXPECT_EQ(error("conversations.invite", "channel=CSHARED&users=U1,U2"), "already_in_channel");
  std::string crowd = "channel=CSHARED&users=U2";
  for (std::size_t i = 0; i < slack::fake::Directory::kInviteesMax; ++i) crowd += ",U2";
  EXPECT_EQ(error("conversations.invite", crowd), "too_many_users");
  EXPECT_FALSE(api.directory().at("CSHARED").contains("U2"));
  EXPECT_EQ(error("conversations.invite", "channel=CSHARED&users=U1,U2&force=true"), "");
  EXPECT_TRUE(api.directory().at("CSHARED").contains("U2"));
}

TEST_F(FakeDirectory, ListsPrivateChannelsOnlyIfTheBotSharesThem) {
  EXPECT_EQ(listed("user=U1"), "COPEN ");
  EXPECT_EQ(listed("types=public_channel,private_channel"), "CSHARED ");
  const std::string query = "user=U1&types=public_channel,private_channel";
  EXPECT_EQ(listed(query), "COPEN CSHARED ");
  const std::string cursor =
      form("users.conversations", query + "&limit=1")["response_metadata"]["next_cursor"];
  EXPECT_EQ(listed(query + "&limit=1&cursor=" + cursor), "CSHARED ");
  EXPECT_EQ(error("users.conversations", "types=all"), "invalid_types");
}

TEST_F(FakeDirectory, OpensDirectMessages) {
  EXPECT_EQ(error("conversations.open", "users=U9"), "user_not_found");
  EXPECT_EQ(form("conversations.open", "users=U1")["channel"]["id"], "DU1");
  form("chat.postMessage", "channel=U1&text=hello");
  EXPECT_EQ(form("conversations.history", "channel=DU1")["messages"][0]["text"], "hello");
  EXPECT_EQ(form("conversations.info", "channel=DU1")["channel"]["is_im"], true);
}

TEST_F(FakeDirectory, TheScopeDependsOnTheKindOfChannel) {
  const std::string token = api.oauth().user_token(kBotUserId, {"chat:write"});
  const auto needed = [&](const std::string& method, const std::string& body) {
    return form(method, body, token).value("needed", "");
  };
  EXPECT_EQ(needed("conversations.history", "channel=C1"), "channels:history");
  EXPECT_EQ(needed("conversations.history", "channel=CSHARED"), "groups:history");
  EXPECT_EQ(needed("conversations.history", "channel=DU1"), "im:history");
  EXPECT_EQ(needed("conversations.info", "channel=CSHARED"), "groups:read");
  EXPECT_EQ(needed("conversations.create", "name=a"), "channels:manage");
  EXPECT_EQ(needed("conversations.create", "name=a&is_private=true"), "groups:write");
  EXPECT_EQ(needed("conversations.invite", "channel=CSHARED"), "groups:write");
  EXPECT_EQ(needed("conversations.join", "channel=COPEN"), "channels:join");
  EXPECT_EQ(needed("conversations.open", "users=U1"), "im:write");
  EXPECT_EQ(needed("users.conversations", "types=private_channel"), "groups:read");
}

TEST_F(FakeDirectory, GuestsAreRestricted) {
  api.users().add({.id = "U3", .guest = true});
  EXPECT_EQ(form("users.info", "user=U3")["user"]["is_restricted"], true);
  EXPECT_EQ(form("users.info", "user=U1")["user"]["is_restricted"], false);
}

}  // namespace
