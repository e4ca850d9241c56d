#include "slack/fake/core/users.h"

#include "tests/slack/fake/fixture.h"

namespace {

class FakeUsers : public tests::FakeSlackTest {
 protected:
  Json rename(const std::string& name, const std::string& token) {
    return post("users.profile.set", {{"profile", {{"display_name", name}}}}, token);
  }
  Json upload(const std::string& image) {
    return send(
        "users.setPhoto", "multipart/form-data; boundary=X",
        "--X\r\nContent-Disposition: form-data; name=\"image\"\r\n\r\n" + image + "\r\n--X--\r\n",
        bob);
  }

  const std::string bob = api.oauth().user_token("U2");
};

TEST_F(FakeUsers, ReportsAdminsAndDefaultAvatars) {
  EXPECT_EQ(form("users.info", "user=U1")["user"]["is_admin"], true);
  EXPECT_EQ(form("users.info", "user=U2")["user"]["is_admin"], false);
  EXPECT_EQ(form("users.info", "user=U3")["error"], "user_not_found");
  EXPECT_EQ(form("users.profile.get", "user=U1")["profile"]["is_custom_image"], true);
  Json profile = form("users.profile.get", "", bob)["profile"];
  EXPECT_EQ(profile["display_name"], "Bob");
  EXPECT_FALSE(profile.contains("image_1024"));
}

TEST_F(FakeUsers, ListsMembersInPages) {
  api.users().add({.id = "U3", .email = "cy@example.com", .deleted = true});
  Json first = form("users.list", "limit=2");
  EXPECT_EQ(first["members"].size(), 2U);
  const std::string cursor = first["response_metadata"]["next_cursor"];
  Json last = form("users.list", "cursor=" + cursor);
  EXPECT_EQ(last["members"][0]["deleted"], true);
  EXPECT_EQ(last["members"][0]["profile"]["email"], "cy@example.com");
  EXPECT_EQ(last["response_metadata"]["next_cursor"], "");
  EXPECT_EQ(form("users.list", "cursor=wrong")["error"], "invalid_cursor");
}

TEST_F(FakeUsers, EchoesEachChangeInOrder) {
  api.users().set_status(now, "U2", ":house:");
  EXPECT_EQ(rename("Home", bob)["profile"]["display_name"], "Home");
  EXPECT_EQ(rename("Home", bob)["ok"], true);
  std::vector<Json> events = envelopes();
  ASSERT_EQ(events.size(), 2u);
  EXPECT_EQ(events[0]["event"]["user"]["profile"]["display_name"], "Bob");
  EXPECT_EQ(events[1]["event"]["user"]["profile"]["status_emoji"], ":house:");
  EXPECT_LT(events[0]["event"]["event_ts"], events[1]["event"]["event_ts"]);
  EXPECT_NE(events[0]["event_id"], events[1]["event_id"]);
}

TEST_F(FakeUsers, RefusesBadNamesAndUnsuitableTokens) {
  EXPECT_EQ(rename("x", "xoxb-1")["error"], "not_allowed_token_type");
  EXPECT_EQ(rename("x", api.oauth().user_token("U2", {"users:read"}))["error"], "missing_scope");
  EXPECT_EQ(rename(std::string(81, 'x'), bob)["error"], "too_long");
  EXPECT_EQ(rename("Slackbot", bob)["error"], "reserved_name");
  api.refuse("users.profile.set", "profile_set_failed");
  EXPECT_EQ(rename("x", bob)["error"], "profile_set_failed");
  EXPECT_EQ(api.calls("users.profile.set"), 5u);
  EXPECT_EQ(api.users().at("U2").name, "Bob");
}

TEST_F(FakeUsers, AllowsTenUpdatesAMinutePerProfile) {
  for (int i = 0; i < 10; ++i) EXPECT_EQ(rename("x", bob)["ok"], true);
  EXPECT_EQ(rename("x", bob)["error"], "ratelimited");
  EXPECT_EQ(rename("x", api.oauth().user_token("U1"))["ok"], true);
  now += std::chrono::minutes(1);
  EXPECT_EQ(rename("x", bob)["ok"], true);
}

TEST_F(FakeUsers, ServesAndDeletesAnUploadedPhoto) {
  const std::string image = slack::fake::sample_picture("new");
  EXPECT_EQ(upload("text")["error"], "bad_image");
  Json first = upload(image)["profile"];
  EXPECT_EQ(api.download(now, first.value("image_1024", "")).body, image);
  EXPECT_NE(upload(image)["profile"]["avatar_hash"], first["avatar_hash"]);
  EXPECT_EQ(form("users.deletePhoto", "", bob)["ok"], true);
  EXPECT_EQ(api.users().at("U2").photo, "");
  EXPECT_EQ(envelopes().size(), 3u);
}

TEST_F(FakeUsers, ExpiresOnlyTheCurrentStatus) {
  const crdt::WallTime later = now + std::chrono::minutes(1);
  api.users().set_status(now, "U1", ":house:", later);
  api.users().set_status(now, "U2", ":house:", later);
  api.users().set_status(now, "U2", ":fire:");
  api.users().expire(now);
  EXPECT_EQ(api.users().at("U1").emoji, ":house:");
  api.users().expire(later);
  EXPECT_EQ(api.users().at("U1").emoji, "");
  EXPECT_EQ(api.users().at("U2").emoji, ":fire:");
}

TEST_F(FakeUsers, ReceiveDirectMessages) {
  EXPECT_EQ(post("chat.postMessage", {{"channel", "U2"}, {"text", "hi"}})["channel"], "DU2");
  EXPECT_EQ(api.direct_messages("U2").at(0).text, "hi");
  EXPECT_EQ(form("chat.postMessage", "channel=U3&text=hi")["error"], "channel_not_found");
}

}  // namespace
