// POST /onboard and the /personas routes: who may call them, and what they store.
#include <gmock/gmock.h>

#include "tests/node/replica/app/world.h"

namespace tests::app {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;
using testing::HasSubstr;

constexpr const char* kOnePair = R"({"users": {"U1": {":fire:": {"name": "Busy"}}}})";

struct PersonaOnboard : testing::Test, World {
  PersonaOnboard() {
    slack.users().add({"U1", "Ann", kOwnPhoto});
    slack.users().add({.id = "U9", .admin = true});
  }

  int post_as(const std::string& token, const std::string& body = kOnePair,
              const std::string& target = "/onboard") {
    return post(target, body, "Bearer " + token, node::Listener::kPublic).status;
  }

  std::string ticket_of(const std::string& user) {
    const std::string reply = type("/persona token", user);
    const std::size_t start = reply.find("Bearer ") + 7;
    return reply.substr(start, reply.find('\'', start) - start);
  }
};

TEST_F(PersonaOnboard, InvitesAPendingUserOnceAndAppliesTheCurrentStatusAfterConsent) {
  EXPECT_EQ(json::parse(post("/onboard", kOnePair).body)["pending"], json::array({"U1"}));
  EXPECT_EQ(status(":fire:"), kOwnProfile);
  EXPECT_EQ(json::parse(post("/onboard", kOnePair).body)["changed"], 0);
  run();
  ASSERT_EQ(slack.direct_messages("U1").size(), 1U);
  EXPECT_THAT(slack.direct_messages("U1")[0].blocks,
              HasSubstr("https://muster.test/slack/install?for=persona"));
  consent("U1");
  run();
  EXPECT_EQ(profile().first, "Busy");
}

TEST_F(PersonaOnboard, SendsTheInvitationOnceTheAppMaySendMessages) {
  slack.refuse("chat.postMessage", "messages_tab_disabled");
  post("/onboard", kOnePair);
  run();
  slack.refuse("chat.postMessage", "");
  run(30s);
  EXPECT_EQ(slack.direct_messages("U1").size(), 1U);
}

TEST_F(PersonaOnboard, AdmitsOnlyAdminsOfTheSameWorkspace) {
  const std::string admin = slack.oauth().user_token("U9");
  EXPECT_EQ(post_as(""), 401);
  EXPECT_EQ(post_as("xoxp-unknown"), 401);
  EXPECT_EQ(post_as(slack.oauth().user_token("U1")), 403);
  EXPECT_EQ(post_as(ticket_of("U1")), 403);
  EXPECT_EQ(post_as(admin, kOnePair, "/onboard?team=T2"), 403);
  EXPECT_EQ(post_as(admin, R"({"team": "T2", "users": {"U1": {}}})"), 403);
  EXPECT_EQ(post_as(admin, R"({"U1": {"x": {"picture": "s3://bucket/a.png"}}})"), 400);
  EXPECT_EQ(post_as(admin, "", "/personas/remove?user=U1"), 404);
  EXPECT_EQ(post("/onboard", kOnePair, kReader).status, 403);
  slack.setup().team = "T2";
  EXPECT_EQ(post_as(admin), 403);
  EXPECT_TRUE(listed().is_null());
  slack.setup().team = "T1";
  run();
  EXPECT_EQ(post_as(admin), 200);
  const std::string ticket = ticket_of("U9");
  EXPECT_EQ(post_as(ticket), 200);  // Changes nothing, so it is not audited.
  EXPECT_EQ(post_as(ticket, R"({"U1": {":y:": {"name": "other"}}})"), 200);
  cluster.pass(16min);
  EXPECT_EQ(post_as(ticket), 401);
  const json audited = get("/audit?action=persona.onboard").at("entries");
  ASSERT_EQ(audited.size(), 2U);
  EXPECT_EQ(audited[0].at("actor"), "U9");
  EXPECT_EQ(audited[0].at("actor_type"), "slack");
}

TEST_F(PersonaOnboard, StoresNothingOfAWrongFileOrADryRun) {
  json file = json::parse(kOnePair);
  file["users"]["U2"][":x:"]["picture"] = "muster:" + std::string(64, 'a');
  EXPECT_THAT(post("/onboard", file.dump()).body, HasSubstr("user U2, emoji :x:, picture"));
  EXPECT_THAT(post("/onboard?team=T9", kOnePair).body, HasSubstr("T9 may not use"));
  EXPECT_EQ(post("/onboard?dry_run", kOnePair).status, 200);
  EXPECT_EQ(post("/onboard?dry-run=1", kOnePair).status, 400);
  EXPECT_TRUE(listed().is_null());
}

TEST_F(PersonaOnboard, FetchesASharedPictureOnceAndDeletesItWithItsLastPair) {
  const json pair = {{":fire:", {{"picture", beach_url}}}};
  const json users = {{"U1", pair}, {"U9", pair}};
  for (int i = 0; i < 2; ++i) {
    post("/onboard", users.dump());
    run();
  }
  EXPECT_EQ(downloads, 1U);
  EXPECT_EQ(get("/personas/export", 2)["users"], users);
  EXPECT_EQ(post("/personas/remove?user=U1&emoji=", "").status, 400);
  for (const char* user : {"U1", "U9"}) {
    EXPECT_EQ(stores_with(kBeachPhoto), 3);
    EXPECT_EQ(post(std::string("/personas/remove?emoji=fire&user=").append(user), "").status, 200);
    run(65s);
  }
  EXPECT_EQ(stores_with(kBeachPhoto), 0);
}

TEST_F(PersonaOnboard, ReplicatesTheLargestPicture) {
  const std::string picture =
      slack::fake::sample_picture(std::string(slack::kPictureBytesMax - 8, 'p'));
  const std::string source =
      json::parse(post("/personas/picture?user=U1&emoji=fire", picture).body).at("picture");
  EXPECT_EQ(cluster.ask(2, ReplicaCluster::get("/personas/picture?hash=" + source.substr(7))).body,
            picture);
  EXPECT_EQ(get("/audit?action=persona.picture").at("entries").at(0).at("target"), "T1/U1");
}

TEST_F(PersonaOnboard, ListsAndRemovesAUserWhoHasOnlyConnected) {
  consent("U1");
  EXPECT_EQ(listed()["state"], "active");
  EXPECT_EQ(post("/personas/remove?user=U1", "").status, 200);
  run();
  EXPECT_TRUE(listed().is_null());
}

TEST_F(PersonaOnboard, ListsManyUsersInPages) {
  json users;
  for (int i = 1'000; i < 1'300; ++i) users["U" + std::to_string(i)][":fire:"]["name"] = "Busy";
  ASSERT_EQ(post("/onboard", users.dump()).status, 200);
  const json first = get("/personas", 1);
  const json second = get("/personas?after=" + first.value("next", ""), 2);
  EXPECT_EQ(first["users"].size() + second["users"].size(), 300U);
  EXPECT_EQ(second["next"], "");
}

}  // namespace
}  // namespace tests::app
