// OAuth, allowed workspaces, token rotation and revocation.
#include <gmock/gmock.h>

#include "tests/node/replica/app/world.h"

namespace tests::app {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;
using testing::Not;

std::string token_of_next_board(World& world) {
  world.type("/ir add a task");
  world.run();
  return world.calls.back().token;
}

TEST(Install, BoardsUseTheInstalledTokenWhichNoStoreHoldsInClear) {
  World world;
  EXPECT_EQ(token_of_next_board(world), "");
  ASSERT_EQ(world.consent("U1", "").status, 200);
  EXPECT_EQ(token_of_next_board(world), world.slack.oauth().issued().back());
  world.enroll();
  for (const std::string& token : world.slack.oauth().issued())
    EXPECT_EQ(world.stores_with(token), 0);
}

TEST(Install, StateNeedsItsCookieAndExpires) {
  World world;
  EXPECT_THAT(header_of(world.browse("/slack/install"), "Set-Cookie"),
              AllOf(HasSubstr("HttpOnly"), HasSubstr("Secure")));
  const auto callback = world.approve("U1");
  EXPECT_EQ(world.browse(callback.target).status, 400);
  EXPECT_EQ(world.browse(callback.target, world.approve("U2").cookie).status, 400);
  EXPECT_EQ(world.browse("/slack/oauth/callback?code=1&state=00", callback.cookie).status, 400);
  world.cluster.pass(601s);
  EXPECT_THAT(world.browse(callback.target, callback.cookie).body, HasSubstr("expired"));
  EXPECT_EQ(world.slack.calls("oauth.v2.access"), 0U);
}

TEST(Install, ExplainsADenialAndAUsedCodeWithoutEchoingMarkup) {
  World world;
  EXPECT_THAT(world.browse("/slack/oauth/callback?error=access_denied").body,
              HasSubstr("not granted"));
  const auto callback = world.approve("U1");
  EXPECT_EQ(world.browse(callback.target, callback.cookie).status, 200);
  EXPECT_EQ(world.browse(callback.target, callback.cookie, 2).status, 400);
  world.slack.refuse("oauth.v2.access", "<script>");
  EXPECT_THAT(world.consent("U1").body, AllOf(HasSubstr("script"), Not(HasSubstr("<script>"))));
}

TEST(Install, AllowsOnlyTheConfiguredTokensWorkspaceByDefault) {
  World world;
  EXPECT_EQ(world.consent("U1", "").status, 200);
  world.slack.setup().team = "T2";
  const auto refusal = world.consent("U1", "");
  EXPECT_EQ(refusal.status, 403);
  EXPECT_THAT(refusal.body, HasSubstr("add T2 to slack.workspaces"));
}

TEST(Install, KeepsListedWorkspacesApartAndRefusesOthers) {
  World world([](auto& app) { app.workspaces = {"T1", "T2"}; });
  std::map<std::string, std::string> tokens;
  for (const char* team : {"T1", "T2"}) {
    world.slack.setup().team = team;
    ASSERT_EQ(world.consent("U1", "").status, 200);
    tokens[team] = world.slack.oauth().issued().back();
  }
  for (const auto& [team, token] : tokens) {
    world.slack.setup().team = team;
    EXPECT_EQ(token_of_next_board(world), token);
  }
  world.slack.setup().team = "T3";
  EXPECT_EQ(world.consent("U1").status, 403);
  EXPECT_THAT(world.type("/ir add x"), HasSubstr("may not use"));
}

TEST(Install, AnOrganizationServesItsWorkspacesUsers) {
  World world([](auto& app) { app.workspaces = {"E1"}; },
              {.enterprise = "E1", .organization_install = true});
  ASSERT_EQ(world.consent("W1", "").status, 200);
  world.enroll("W1");
  EXPECT_EQ(world.status(":palm_tree:", "W1"), kAwayProfile);
  world.slack.setup().organization_install = false;
  world.enroll("W2");
  EXPECT_EQ(world.status(":palm_tree:", "W2"), kAwayProfile);
  EXPECT_EQ(world.listed("W2")["team"], "E1");
}

TEST(Install, AnEventBelongsToTheWorkspaceThatAuthorizedIt) {
  World world;
  world.enroll();
  world.slack.users().set_status(world.now(), "U1", ":palm_tree:");
  auto event = nlohmann::json::parse(world.take_events().at(0));
  event["team_id"] = "T2";
  world.send(event.dump());
  world.run();
  EXPECT_EQ(world.profile(), kAwayProfile);
}

TEST(Install, OnePeerRotatesEachToken) {
  World world({}, {.token_lifetime = 120s});
  ASSERT_EQ(world.consent("U1", "").status, 200);
  world.enroll();
  world.run(250s);
  EXPECT_EQ(world.slack.oauth().refreshes(), 4U);
  EXPECT_EQ(world.slack.calls("oauth.v2.access"), 6U);
  EXPECT_EQ(world.status(":palm_tree:"), kAwayProfile);
}

TEST(Install, AMinorityThatCannotRotateDoesNotDestroyTheMajoritysToken) {
  World world({}, {.token_lifetime = 120s});
  world.enroll();
  world.cluster.cut(0, 1);
  world.cluster.cut(0, 2);
  world.run(110s);
  EXPECT_EQ(world.slack.calls("oauth.v2.access"), 2U);
  world.run(40s);
  EXPECT_EQ(world.listed()["state"], "pending");
  world.cluster.heal();
  world.run(10s);
  EXPECT_EQ(world.status(":palm_tree:"), kAwayProfile);
}

TEST(Install, RevocationsInAnyOrderEndOldTokensAndSpareNewOnes) {
  for (const std::size_t first : {0, 1}) {
    World world;
    ASSERT_EQ(world.consent("U1", "").status, 200);
    world.enroll();
    world.slack.oauth().uninstall(world.now());
    const auto events = world.take_events();
    world.send(events.at(first), 2);
    EXPECT_EQ(world.listed()["state"], "pending");
    world.run();
    EXPECT_FALSE(world.stores_token());
    ASSERT_EQ(world.consent("U1", "").status, 200);
    const std::string bot_token = world.slack.oauth().issued().back();
    ASSERT_EQ(world.consent("U1").status, 200);
    for (const std::string& event : events) world.send(event, 0, true);
    EXPECT_EQ(world.status(":palm_tree:"), kAwayProfile);
    EXPECT_EQ(token_of_next_board(world), bot_token);
  }
}

TEST(Install, ARevocationWithoutAnEventIsNoticedAndTheOriginalSurvivesIt) {
  World world;
  world.enroll();
  world.status(":palm_tree:");
  world.slack.oauth().revoke(world.now(), "U1");
  ASSERT_EQ(world.take_events().size(), 1U);
  EXPECT_EQ(world.status(""), kAwayProfile);
  EXPECT_EQ(world.listed()["state"], "pending");
  ASSERT_EQ(world.slack.direct_messages("U1").size(), 1U);
  EXPECT_THAT(world.slack.direct_messages("U1")[0].text, HasSubstr("no longer has access"));
  world.consent("U1");
  world.run();
  EXPECT_EQ(world.profile(), kOwnProfile);
}

}  // namespace
}  // namespace tests::app
