// Signing in works at every address.
#include "slack/domain/people/oidc_settings.h"
#include "tests/node/replica/sites/sited_shop.h"

namespace tests::paging {
namespace {

std::string redirect_target_of(const node::HttpReply& reply) {
  for (const auto& [name, value] : reply.headers) {
    if (name == "Location") return value;
  }
  return "no redirect: " + reply.body;
}

TEST(SiteSignIn, ALinkStaysAtTheSiteWhereItWasOpened) {
  SitedShop team(true, true);
  team.idle(20s);
  for (std::size_t site = 0; site < 3; ++site) {
    const auto reply = team.through(site, {.method = "GET", .target = "/paging/sign-in?t=old"});
    EXPECT_EQ(redirect_target_of(reply), SitedShop::url_of(site) + "/ui/#/link/");
  }
  const auto reply =
      team.through(1, {.method = "GET", .target = "/paging/sign-in?t=old", .host = "evil.test"});
  EXPECT_THAT(redirect_target_of(reply), testing::StartsWith(SitedShop::kShared));
}

TEST(SiteSignIn, ANewLinkAvoidsALostSite) {
  SitedShop team;
  team.idle(20s);
  team.is_proxy_down.at(0) = true;
  team.idle(30s);
  EXPECT_THAT(team.write("POST", "/sign-ins", {{"user", "olga"}}).value("url", ""),
              testing::StartsWith("https://b.muster.test/ui/#/link/"));
}

TEST(SiteSignIn, SingleSignOnUsesOnlyRegisteredSites) {
  SitedShop team;
  team.identity_provider = [](const slack::HttpCall&) {
    const json discovery{{"issuer", "https://id.test"},
                         {"authorization_endpoint", "https://id.test/authorize"},
                         {"token_endpoint", "https://id.test/token"}};
    return slack::HttpResult{.status = 200, .body = discovery.dump()};
  };
  const auto register_sites = [&](const std::set<std::string>& sites) {
    for (std::size_t peer = 0; peer < 3; ++peer) {
      team.configure(peer, [&](slack::AppSettings& app) {
        app.of<slack::OidcSettings>() = {
            .issuer = "https://id.test", .client_id = "id", .sites = sites};
      });
    }
    team.idle(20s);
  };
  const auto start_at = [&](std::size_t site) {
    const auto exchange = team.cluster.submit(site, {.listener = node::Listener::kAdmin,
                                                     .method = "GET",
                                                     .target = "/api/v1/oidc/start",
                                                     .host = SitedShop::host_of(site)});
    team.wait(1s);
    return redirect_target_of(*team.cluster.reply(site, exchange));
  };
  register_sites({});
  EXPECT_THAT(start_at(0), HasSubstr("register https://a.muster.test/api/v1/oidc/callback"));
  register_sites({"B", "c"});
  EXPECT_THAT(team.through(2, {.method = "GET", .target = "/api/v1/sign-in"}).body,
              HasSubstr("https://c.muster.test/api/v1/oidc/start"));
  EXPECT_THAT(start_at(2), HasSubstr("redirect_uri=https%3A%2F%2Fc.muster.test%2Fapi"));
  EXPECT_EQ(start_at(0), "https://b.muster.test/api/v1/oidc/start");
  team.is_proxy_down.at(1) = true;
  team.idle(30s);
  EXPECT_EQ(start_at(0), "https://c.muster.test/api/v1/oidc/start");
}

}  // namespace
}  // namespace tests::paging
