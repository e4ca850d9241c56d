// Peers watch the public addresses, and pages link to one that works.
#include "tests/node/replica/sites/sited_shop.h"

namespace tests::paging {
namespace {

using testing::Each;

const slack::HttpResult kNoRoute{.error = "No route to host", .unsent = true};

std::vector<std::string> site_urls_without(std::size_t lost) {
  std::vector<std::string> urls;
  for (std::size_t site = 0; site < 3; ++site) {
    if (site != lost) urls.push_back(SitedShop::url_of(site));
  }
  return urls;
}

TEST(SiteAddresses, APageLinksToTwoSitesWhicheverPeerSendsIt) {
  SitedShop team;
  team.idle(20s);
  EXPECT_THAT(team.states(), ElementsAre("works", "works", "works"));
  EXPECT_THAT(team.findings(), IsEmpty());
  for (std::size_t peer = 0; peer < 3; ++peer)
    EXPECT_EQ(team.links_of_new_page(peer), site_urls_without(2));
  EXPECT_THAT(team.read("/services/shop")["sites"], SizeIs(3));
}

TEST(SiteAddresses, ALostSiteLeavesTheLinksWithinHalfAMinuteAndIsReportedOnce) {
  for (const bool is_dark : {true, false}) {
    for (std::size_t site = 0; site < 3; ++site) {
      SCOPED_TRACE(std::to_string(site) + (is_dark ? " is dark" : " has no proxy"));
      SitedShop team;
      team.idle(20s);
      const std::size_t other = (site + 1) % 3;
      team.is_proxy_down.at(site) = true;
      if (is_dark) team.go_dark(site);
      team.wait(25s);
      EXPECT_EQ(team.links_of_new_page(other), site_urls_without(site));
      EXPECT_THAT(team.findings(other), ElementsAre("!failing-address"));
      team.idle(260s);
      EXPECT_THAT(team.own(other),
                  ElementsAre(HasSubstr(is_dark ? "cannot reach" : SitedShop::url_of(site))));
      EXPECT_TRUE(team.beats());
      team.is_proxy_down.at(site) = false;
      if (is_dark) team.come_back(site);
      team.idle(90s);
      EXPECT_THAT(team.own(other), IsEmpty());
      EXPECT_THAT(team.told(), SizeIs(1));
    }
  }
}

TEST(SiteAddresses, WithoutAWorkingOneTheOperatorIsWokenAndTheHeartbeatStops) {
  for (const bool has_sites : {true, false}) {
    SitedShop team(has_sites, !has_sites);
    team.idle(20s);
    team.is_proxy_down.fill(true);
    team.idle(280s);
    EXPECT_THAT(team.own(), ElementsAre(HasSubstr("!Monitors and phones cannot reach Muster")));
    EXPECT_FALSE(team.beats());
    EXPECT_THAT(team.told(), SizeIs(1));
    team.is_proxy_down.fill(false);
    team.idle(1min);
    EXPECT_THAT(team.own(), IsEmpty());
    EXPECT_TRUE(team.beats());
  }
}

TEST(SiteAddresses, ASharedNameComesFirstWhileItWorks) {
  SitedShop team(true, true);
  team.idle(20s);
  EXPECT_THAT(team.links_of_new_page(1), ElementsAre(SitedShop::kShared, SitedShop::url_of(0)));
  team.go_dark(0);
  team.wait(25s);
  EXPECT_EQ(team.links_of_new_page(1), site_urls_without(0));
  team.shared_at = 1;
  team.wait(15s);
  EXPECT_THAT(team.links_of_new_page(1), ElementsAre(SitedShop::kShared, SitedShop::url_of(1)));
}

TEST(SiteAddresses, OneThatNoProbeHasReachedIsOnlyANote) {
  SitedShop team;
  team.intercept = [](std::size_t, std::size_t) { return kNoRoute; };
  team.idle(6min);
  EXPECT_THAT(team.findings(), AllOf(SizeIs(3), Each("unwatched-address")));
  EXPECT_THAT(team.own(), IsEmpty());
  EXPECT_TRUE(team.beats());
  // The peers still know which sites are there.
  team.go_dark(0);
  team.wait(25s);
  EXPECT_EQ(team.links_of_new_page(1), site_urls_without(0));
}

TEST(SiteAddresses, PeersThatCannotReachTheirOwnWatchEachOthers) {
  SitedShop team;
  team.intercept = [](std::size_t peer, std::size_t site) {
    return peer == site ? std::optional(kNoRoute) : std::nullopt;
  };
  team.idle(6min);
  EXPECT_THAT(team.states(), Each("works"));
  EXPECT_THAT(team.own(), IsEmpty());
  team.is_proxy_down.at(1) = true;
  team.idle(5min);
  EXPECT_THAT(team.own(), ElementsAre("Muster does not answer at https://b.muster.test"));
}

TEST(SiteAddresses, MostWitnessesDecide) {
  SitedShop team;
  team.idle(20s);
  // Peer c loses its way out, and only peer a still reaches the proxy on its own machine.
  team.intercept = [](std::size_t peer, std::size_t site) {
    return peer == 2 || (site == 0 && peer != 0) ? std::optional(kNoRoute) : std::nullopt;
  };
  team.idle(30s);
  EXPECT_THAT(team.states(), ElementsAre("fails", "works", "works"));
}

TEST(SiteAddresses, AnotherServersAnswerIsAFailure) {
  SitedShop team;
  team.idle(20s);
  team.intercept = [](std::size_t, std::size_t site) {
    return site == 0 ? std::optional(slack::HttpResult{.status = 200, .body = "ok"}) : std::nullopt;
  };
  team.idle(30s);
  EXPECT_EQ(team.read("//sites")["addresses"][0]["error"],
            "something other than this cluster answers");
}

TEST(SiteAddresses, RealRequestsClearAFailureButAStrangersDoNot) {
  SitedShop team(false, true);
  team.idle(20s);
  team.intercept = [](std::size_t, std::size_t) { return kNoRoute; };
  const auto deliver = [&](const std::string& token) {
    team.through(1, {.method = "POST",
                     .target = "/api/v1/alerts/generic",
                     .content_type = "application/json",
                     .authorization = token,
                     .body = R"({"key": "Old", "status": "resolved"})",
                     .host = "Shared.Muster.Test:443"});
    team.idle(1min);
  };
  for (int minute = 0; minute < 5; ++minute) deliver("Bearer wrong");
  EXPECT_THAT(team.own(), SizeIs(1));
  deliver(team.token);
  EXPECT_THAT(team.own(), IsEmpty());
  EXPECT_THAT(team.findings(), ElementsAre("disputed-address"));
  EXPECT_TRUE(team.beats());
  team.idle(24min);
  EXPECT_THAT(team.own(), SizeIs(1));
}

TEST(SiteAddresses, ARollingRestartRaisesNothing) {
  SitedShop team(true, true);
  team.idle(20s);
  for (std::size_t site = 0; site < 3; ++site) {
    team.go_dark(site);
    team.idle(3min);
    team.cluster.start(site);
    team.idle(30s);
    team.is_proxy_down.at(site) = false;
    team.idle(20s);
  }
  team.idle(5min);
  EXPECT_THAT(team.read("/alerts?state=all")["alerts"], IsEmpty());
}

TEST(SiteAddresses, APeerThatIsCutOffLinksToItsOwnSiteAndBlamesNoAddress) {
  SitedShop team;
  team.idle(20s);
  team.split_off(2);
  team.intercept = [](std::size_t peer, std::size_t) {
    return peer == 2 ? std::optional(kNoRoute) : std::nullopt;
  };
  team.idle(6min);
  EXPECT_THAT(team.links_of_new_page(2), ElementsAre(SitedShop::url_of(2)));
  EXPECT_THAT(team.own(2), ElementsAre("!Peer c reaches no other peer"));
  team.intercept = {};
  team.cluster.heal();
  team.idle(6min);
  EXPECT_THAT(team.told(), Not(Contains(HasSubstr("muster.test,"))));
  EXPECT_THAT(team.own(), IsEmpty());
}

TEST(SiteAddresses, AnIdleClusterWritesNothing) {
  SitedShop team;
  team.idle(30s);
  const auto version = [&] { return team.read("//status")["state_hash"]; };
  const json before = version();
  ASSERT_FALSE(before.is_null());
  team.probes = 0;
  team.wait(1min);
  EXPECT_EQ(version(), before);
  EXPECT_LE(team.probes, 3 * 3 * 6);
}

TEST(SiteAddresses, ARenamedAddressIsForgotten) {
  SitedShop team;
  team.idle(20s);
  team.is_proxy_down.at(0) = true;
  team.idle(5min);
  team.configure(0, [](slack::AppSettings& app) { app.of<slack::sites::Place>().url.clear(); });
  team.idle(1min);
  EXPECT_THAT(team.states(), ElementsAre("works", "works"));
  EXPECT_THAT(team.own(), IsEmpty());
}

TEST(SiteAddresses, AChangedListenerThatBreaksTheProxyIsNoticed) {
  SitedShop team;
  team.idle(30s);
  for (std::size_t peer = 0; peer < 3; ++peer) {
    team.configure(peer, [](slack::AppSettings& app) {
      app.of<slack::sites::Place>().admin_listen = "127.0.0.1:9081";
    });
  }
  team.is_proxy_down.fill(true);
  team.idle(30s);
  EXPECT_THAT(team.states(), ElementsAre("fails", "fails", "fails"));
}

TEST(SiteAddresses, OneThatTwoSitesHaveIsAFinding) {
  SitedShop team;
  team.configure(
      2, [](slack::AppSettings& app) { app.of<slack::sites::Place>().url = SitedShop::url_of(1); });
  team.idle(30s);
  EXPECT_THAT(team.findings(), ElementsAre("!doubled-address"));
}

TEST(SiteAddresses, AProbeDoesNotTellWhetherAPeerHasAName) {
  SitedShop team;
  team.idle(20s);
  for (const std::string name : {"a", "nobody"}) {
    const std::string target = "/paging/probe?nonce=1&from=" + name;
    EXPECT_EQ(team.open("GET", target, 0).body, team.open("GET", target, 1).body) << name;
  }
}

TEST(SiteAddresses, TelegramIsToldOneThatWorks) {
  SitedShop team;
  for (std::size_t peer = 0; peer < 3; ++peer) {
    team.configure(peer, [](slack::AppSettings& app) {
      app.of<slack::oncall::PagingSettings>().providers["telegram"] = {
          .url = "https://telegram.test", .secret = "7:bot-token"};
    });
  }
  const auto registered = [&] { return team.last("registration").fields.value("url", ""); };
  team.idle(40s);
  EXPECT_THAT(registered(), testing::StartsWith(SitedShop::url_of(0)));
  team.is_proxy_down.at(0) = true;
  team.idle(30s);
  EXPECT_THAT(registered(), testing::StartsWith(SitedShop::url_of(1)));
}

TEST(SiteCopies, WithoutAKeyAreOneAlertInAnyMinute) {
  SitedShop team;
  team.idle(20s);
  const std::vector<std::pair<std::string, json>> reports{
      {"/v2/enqueue", {{"event_action", "trigger"}, {"payload", {{"summary", "Disk"}}}}},
      {"/v2/alerts", {{"message", "Queue"}}}};
  for (std::size_t round = 1; round <= 4; ++round) {
    for (std::size_t site = 0; site < 3; ++site) {
      for (const auto& [path, body] : reports) {
        team.through(site, {.method = "POST",
                            .target = path,
                            .content_type = "application/json",
                            .authorization = team.token,
                            .body = body.dump()});
      }
      team.idle(10s);
    }
    EXPECT_THAT(team.read("/alerts?state=firing")["alerts"], SizeIs(2 * round));
    team.idle(106s);  // Each round begins at another second of the minute.
  }
}

TEST(SiteCopies, AReportThatReachesEverySiteAtOncePagesOnce) {
  const json group = json::parse(R"({"groupKey": "g", "alerts": [{
      "startsAt": "2026-09-21T14:00:00Z",
      "labels": {"alertname": "Disk", "severity": "error"}}]})");
  for (const auto& [source, body] :
       std::vector<std::pair<std::string, json>>{{"generic", {{"title", "Disk"}, {"key", "disk"}}},
                                                 {"generic", {{"title", "Disk"}}},
                                                 {"alertmanager", group}}) {
    for (const auto delay : {0ms, 300ms}) {
      SitedShop team;
      team.idle(20s);
      team.cluster.stall(true);
      for (std::size_t site = 0; site < 3; ++site) {
        team.cluster.submit(site, {.listener = node::Listener::kAdmin,
                                   .method = "POST",
                                   .target = "/api/v1/alerts/" + source,
                                   .content_type = "application/json",
                                   .authorization = team.token,
                                   .body = body.dump()});
      }
      team.wait(delay);
      team.cluster.stall(false);
      team.wait(40s);
      EXPECT_THAT(team.told("ann"), SizeIs(1)) << body << " " << delay;
      EXPECT_THAT(team.read("/alerts?state=firing")["alerts"], SizeIs(1)) << body;
    }
  }
}

}  // namespace
}  // namespace tests::paging
