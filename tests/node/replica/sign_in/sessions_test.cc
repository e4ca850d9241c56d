// How long a session lasts, and which access it grants.
#include "node/admin/local_sessions.h"
#include "slack/features/sign_on/oidc_flow.h"
#include "tests/node/replica/sign_in/team.h"

namespace tests::sign_in {
namespace {

// Ann's access level from a page, a requested link, an operator and the identity provider.
std::vector<std::string> access_levels_of_ann(SignInTeam& team, const std::string& paged) {
  std::vector<std::string> found{team.access_level(team.by_token(paged))};
  team.ask_for_link("ann@example.com");
  found.push_back(team.access_level(team.by_token(team.token())));
  found.push_back(team.access_level(team.by_operator("U1")));
  found.push_back(team.access_level(team.by_provider("ann@example.com")));
  return found;
}

TEST(ApiSession, RenewsWhileItIsUsedAndExpiresOtherwise) {
  SignInTeam team;
  const std::string used = team.by_operator("U1");
  const std::string idle = team.by_operator("U1");
  const std::string granted = team.sign_in({{"token", team.grant("robot", "reader").substr(7)}});
  const std::string own = team.sign_in({{"token", "operator.0123"}});
  team.wait(15s);
  const json before = team.get("/status")["state_hash"];
  EXPECT_EQ(team.access_level(used), "member");
  EXPECT_EQ(team.get("/status")["state_hash"], before);

  team.skip(24h * 29);
  for (const std::string& cookie : {used, granted, own})
    EXPECT_EQ(team.access_level(cookie), "member");
  team.skip(24h * 29);
  EXPECT_EQ(team.access_level(used, 1), "member");
  EXPECT_EQ(team.access_level(granted, 1), "member");
  EXPECT_EQ(team.access_level(idle, 1), "nobody");
  EXPECT_EQ(team.access_level(own, 1), "nobody");
  team.skip(24h * 30);
  EXPECT_EQ(team.access_level(used, 2), "nobody");
}

TEST(ApiSession, FromSingleSignOnEndsAfterThirtyDaysUnlessTheProviderConfirmsIt) {
  SignInTeam team(ann_with_mail(), true);
  const std::string cookie = team.by_provider("ann@example.com");
  team.skip(24h * 29);
  EXPECT_EQ(team.access_level(cookie), "member");
  team.skip(24h);
  EXPECT_EQ(team.access_level(cookie), "nobody");
  EXPECT_EQ(team.access_level(team.by_provider("ann@example.com")), "member");
}

TEST(ApiSession, ARenewalDoesNotUndoARevocationAcrossAPartition) {
  SignInTeam team;
  const std::string cookie = team.by_operator("U1");
  team.skip(48h);
  team.split_off(2);
  team.write("DELETE", "/sign-ins/user-U1", {});
  team.wait(5s);
  ASSERT_EQ(team.access_level(cookie, 2), "member");
  team.rejoin();
  EXPECT_EQ(team.access_level(cookie, 2), "nobody");
}

TEST(ApiSession, ARenewalDoesNotUndoASignOutAcrossAPartition) {
  SignInTeam team;
  const std::string cookie = team.by_operator("U1");
  team.skip(48h);
  team.split_off(2);
  team.write("DELETE", "/session", {}, {cookie});
  team.wait(5s);
  ASSERT_EQ(team.access_level(cookie, 2), "member");
  team.rejoin();
  for (const std::size_t peer : {0, 1, 2}) EXPECT_EQ(team.access_level(cookie, peer), "nobody");
}

TEST(ApiSession, EndsOnAllPeersWhenItsPeerReplacesTheToken) {
  SignInTeam team;
  const std::string replaced = team.sign_in({{"token", "operator.0123"}}, 0);
  const std::string other = team.sign_in({{"token", "operator.0123"}}, 1);
  const std::string link = team.write("POST", "//operator-link", json::object())["link"];
  team.wait(1s);
  team.cluster.crash(0);
  for (node::AdminToken& token : team.cluster.config(0).admin_tokens)
    token.hash = node::hash_token("new " + token.name);
  team.cluster.start(0);
  team.wait(10s);
  for (const std::size_t peer : {0, 1, 2}) {
    EXPECT_EQ(team.access_level(replaced, peer), "nobody");
    EXPECT_EQ(team.access_level(other, peer), "member");
  }
  EXPECT_EQ(team.call("POST", "/session", {{"link", link}}, {"", 1}).status, 401);
}

TEST(ApiSession, AnyPeerAcceptsTheOperatorsLinkOnce) {
  SignInTeam team;
  const std::string link = team.write("POST", "//operator-link", json::object())["link"];
  team.wait(1s);
  EXPECT_EQ(team.read("/session", {team.sign_in({{"link", link}}, 2), 2})["user"]["role"],
            "operator");
  team.wait(1s);
  EXPECT_EQ(team.call("POST", "/session", {{"link", link}}, {"", 1}).status, 401);
}

TEST(ApiSession, ASetupLinkWorksOnceUntilItExpires) {
  SignInTeam team;
  const node::AdminToken own{"operator", node::AdminRole::kOperator,
                             node::hash_token("operator.0123")};
  const auto use = [&](const std::string& link) {
    return team.by_url("https://console.test/ui/#/link/" + link);
  };
  const std::string link = node::setup_link(own, team.now() + 1h).text();
  EXPECT_EQ(use(node::setup_link(own, team.now() - 1s).text()), "");
  EXPECT_EQ(use(node::setup_link({own.name, own.role, node::hash_token("other")}, team.now() + 1h)
                    .text()),
            "");
  for (std::size_t cut = 0; cut < link.size(); cut += 3)
    EXPECT_EQ(use(link.substr(0, cut) + '0' + link.substr(cut)), "");
  EXPECT_EQ(team.read("/session", {use(link)})["user"]["role"], "operator");
  EXPECT_EQ(use(link), "");
}

TEST(ApiSession, EndsWhenSlackReportsADeactivation) {
  SignInTeam team(ann_with_mail(), true);
  const std::string paged = team.page();
  const std::string cookie = team.by_operator("U1");
  team.outage = true;
  team.change_user({.id = "U1", .real_name = "Ann", .deleted = true}, true);
  EXPECT_EQ(team.access_level(cookie, 1), "nobody");
  EXPECT_THAT(access_levels_of_ann(team, paged), testing::Each("nobody"));
  EXPECT_THAT(team.received(), testing::ElementsAre("email ann@example.com", "ntfy bob"));

  team.change_user({.id = "U1", .real_name = "Ann"}, true);
  EXPECT_EQ(team.access_level(cookie), "nobody");
  EXPECT_EQ(team.access_level(team.by_operator("U1")), "member");
}

TEST(ApiSession, EndsWhenTheDailyListShowsADeactivation) {
  const app::OnePeer one_peer;
  SignInTeam team;
  const std::string cookie = team.by_operator("U1");
  team.wait(15s);
  team.change_user({.id = "U1", .real_name = "Ann", .deleted = true}, false);
  team.skip(24h);
  team.cluster.pass(1h);
  EXPECT_EQ(team.access_level(cookie), "nobody");
  EXPECT_EQ(team.call("POST", "/sign-ins", {{"user", "U1"}}).status, 422);
}

TEST(ApiSession, IsCheckedWithSlackOnceThatIsBack) {
  SignInTeam team;
  team.outage = true;
  team.change_user({.id = "U1", .deleted = true}, false);
  team.change_user({.id = "U2", .guest = true}, false);
  std::vector<std::string> cookies;
  for (const char* user : {"U1", "U2", "U3"}) cookies.push_back(team.by_operator(user));
  const auto access_levels = [&] {
    return std::vector{team.access_level(cookies[0]), team.access_level(cookies[1]),
                       team.access_level(cookies[2])};
  };
  team.wait(1min);
  EXPECT_THAT(access_levels(), testing::Each("member"));
  team.outage = false;
  team.wait(2min);
  EXPECT_THAT(access_levels(), ElementsAre("nobody", "nobody", "member"));
  EXPECT_EQ(team.access_level(team.by_operator("U2")), "guest");
}

TEST(ApiSession, EndsForGoodWhenAnOperatorDeactivatesItsUser) {
  SignInTeam team(ann_with_mail(), true);
  const std::string paged = team.page();
  const std::string cookie = team.by_operator("U1");
  const std::string unused = team.write("POST", "/sign-ins", {{"user", "U1"}})["url"];
  team.wait(15s);
  team.outage = true;
  json file = listing("U1", R"([{"email": "ann@example.com"}])");
  const auto deactivate_from = [&](const char* time) {
    file["people"]["U1"]["deactivated"] = time;
    team.apply(file);
  };
  deactivate_from("2040-01-01T00:00:00Z");
  EXPECT_EQ(team.access_level(cookie), "member");
  deactivate_from("2020-01-01T00:00:00Z");
  EXPECT_EQ(team.access_level(cookie), "nobody");
  EXPECT_THAT(team.read("/sign-ins")["sign_ins"], IsEmpty());
  EXPECT_EQ(team.by_url(unused), "");
  EXPECT_THAT(access_levels_of_ann(team, paged), testing::Each("nobody"));
  team.wait(1min);
  deactivate_from("2040-01-01T00:00:00Z");
  EXPECT_EQ(team.access_level(cookie), "nobody");
}

TEST(ApiSession, OfAGuestIsAGuestsThroughEveryWayIn) {
  SignInTeam team(ann_with_mail(), true);
  EXPECT_THAT(access_levels_of_ann(team, team.page()), testing::Each("member"));
  team.declare({{"title", "Public"}});
  team.change_user({.id = "U1", .guest = true}, true);
  team.wait(2s);
  EXPECT_EQ(team.access_level(team.sign_in_from_slack("U1")), "guest");
  team.outage = true;
  EXPECT_THAT(access_levels_of_ann(team, team.page()), testing::Each("guest"));
  EXPECT_THAT(team.titles("", {team.by_operator("U1")}), Not(Contains("Public")));
  EXPECT_THAT(team.titles("", {team.by_operator("U2")}), Contains("Public"));
}

TEST(ApiSession, OfAUserWhomSlackNeverDescribedIsAMembersOnlyIfAnOperatorListsThem) {
  SignInTeam team(ann_with_mail(), true);
  team.outage = true;
  team.apply(listing("U8", R"([{"email": "listed@example.com"}])"));
  team.write("PUT", "/people/U9/contacts", R"({"contacts": [{"email": "own@example.com"}]})");
  team.ask_for_link("listed@example.com");
  EXPECT_EQ(team.access_level(team.by_token(team.token())), "member");
  team.ask_for_link("own@example.com");
  EXPECT_EQ(team.access_level(team.by_token(team.token())), "guest");
  EXPECT_EQ(team.access_level(team.by_provider("listed@example.com")), "member");
  EXPECT_EQ(team.by_provider("own@example.com"), "");  // Nobody has verified that address.
}

TEST(ApiSession, ThatRestsOnAnOperatorsListEndsWhenItsUserIsRemovedFromIt) {
  SignInTeam team(listing("U8", R"([{"email": "listed@example.com"}])"));
  team.outage = true;
  const std::string cookie = team.by_operator("U8");
  team.wait(1min);
  ASSERT_EQ(team.access_level(cookie), "member");
  team.apply(json::parse(R"({"people": {"U8": null}})"));
  team.wait(1min);
  EXPECT_EQ(team.access_level(cookie), "nobody");
}

TEST(ApiSignOn, LimitsItsRequestsToAProviderThatDoesNotAnswer) {
  SignInTeam team(ann_with_mail(), true);
  team.fault = [](const paging::Request&) { return slack::HttpResult{.error = "timed out"}; };
  EXPECT_EQ(team.read("/sign-in", {""})["oidc"], "https://console.test/api/v1/oidc/start");
  node::ExchangeId waiting;
  for (std::size_t i = 0; i < slack::sign_on::OidcFlow::kRequestsMax; ++i) {
    waiting = team.cluster.submit(0, team.request("GET", "/oidc/start", {}, {""}));
  }
  EXPECT_EQ(team.call("GET", "/oidc/start", {}, {""}).status, 429);
  team.wait(10s);
  ASSERT_NE(team.cluster.reply(0, waiting), nullptr);
  EXPECT_EQ(team.cluster.reply(0, waiting)->status, 502);
  team.fault = {};
  EXPECT_EQ(team.access_level(team.by_provider("ann@example.com")), "member");
}

}  // namespace
}  // namespace tests::sign_in
