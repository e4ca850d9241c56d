// Webhooks on three replicas that have no bot token.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "slack/features/webhooks/feature.h"
#include "slack/features/webhooks/settings.h"
#include "slack/runtime/hooks/release.h"
#include "slack/workspace/chat/feature.h"
#include "tests/node/replica/webhooks/receiver.h"
#include "tests/support/store_view.h"

namespace tests::webhooks {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;
using slack::HttpResult;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

using Endpoints = std::vector<slack::WebhookEndpoint>;

struct Site {
  explicit Site(const Endpoints& endpoints = {endpoint_named("hook")},
                const std::function<void(std::size_t, node::ReplicaConfig&)>& adjust = {})
      : cluster(3, 1, {.configure = [&](std::size_t peer, node::ReplicaConfig& config) {
                  config.app.of<slack::WebhookEndpoints>() = endpoints;
                  config.app.console_url = "https://muster.test";
                  if (adjust) adjust(peer, config);
                  configs.push_back(config);
                }}) {
    cluster.settle();
    hook.run(2s);
  }

  void ir(const std::string& text, std::size_t peer = 0, const std::string& channel = "C1") {
    cluster.type(peer, text, "U1", channel);
    hook.run(100ms);
  }
  // Returns the peer that delivers.
  std::size_t find_owner() {
    ir("add first");
    return hook.requests.at(0).peer;
  }
  void isolate(std::size_t peer) {
    cluster.cut(peer, (peer + 1) % 3);
    cluster.cut(peer, (peer + 2) % 3);
  }
  void reload(const Endpoints& endpoints) {
    for (std::size_t peer = 0; peer < 3; ++peer) {
      configs[peer].app.of<slack::WebhookEndpoints>() = endpoints;
      cluster.driver(peer).reconfigure(configs[peer]);
    }
    hook.run(5s);
  }
  void fail_with(const HttpResult& result) {
    hook.answer = [result](const Received&) { return result; };
  }
  [[nodiscard]] std::string logs() const {
    std::string all;
    for (std::size_t peer = 0; peer < 3; ++peer) {
      for (const std::string& line : cluster.notices(peer)) all += line + '\n';
    }
    return all;
  }

  std::vector<node::ReplicaConfig> configs;
  ReplicaCluster cluster;
  Receiver hook{cluster};
};

std::function<void(std::size_t, node::ReplicaConfig&)> with_limits(
    slack::work::OutboxPolicy limits) {
  return [limits](std::size_t, node::ReplicaConfig& config) {
    config.gossip.features.emplace(slack::kReleaseFeature, slack::kReleaseNumber);
    config.make_features = [limits, endpoints = config.app.of<slack::WebhookEndpoints>()] {
      slack::Features features;
      slack::chat::add_features(features, nullptr,
                                std::make_shared<slack::alerts::PageDirectory>());
      slack::webhooks::add_features(features, endpoints, limits);
      return features;
    };
  };
}

TEST(Webhooks, SendEachSelectedEventOnceWithAPayloadThatStandsAlone) {
  Site site({endpoint_named("hook", {"incident.declared", "task.*"}), endpoint_named("all")});
  site.ir("declare Disk &lt;full&gt; sev2");
  site.ir("add Ask &amp; see <https://a.test/x|the graph>", 1);
  site.ir("1 !done", 2);
  site.hook.run(3min);
  const std::string text = "Ask & see the graph (https://a.test/x)";
  ASSERT_THAT(site.hook.accepted(),
              ElementsAre("incident.declared", "task.added " + text, "task.finished " + text));
  EXPECT_THAT(site.hook.accepted("all"), testing::Contains("incident.severity_changed"));
  const json body = site.hook.requests.back().body;
  EXPECT_EQ(body["timestamp"], body["data"]["event"]["time"]);
  EXPECT_EQ(body["data"]["incident"], json::parse(R"({
    "id": "T1/C1", "title": "Disk <full>", "severity": {"name": "2", "label": "SEV2"},
    "phase": "investigating", "lead": null, "channel": "C1", "service": null, "labels": {},
    "url": "https://muster.test/ui/#/incidents/T1/C1"})"));
  EXPECT_EQ(body["data"]["task"]["number"], "1");
  EXPECT_EQ(body["data"]["event"]["new"], "done");
}

TEST(Webhooks, StoreNothingWithoutEndpointsAndGiveANewOneNoHistory) {
  Site site(Endpoints{});
  site.ir("add old");
  site.hook.run(2s);
  EXPECT_EQ(site.hook.listing(0), json::array());
  for (const auto& [key, hash] : view_of(site.cluster.store(0)).documents) {
    EXPECT_THAT(key, testing::Not(HasSubstr("webhook")));
  }
  site.reload({endpoint_named("hook", {"task.added"})});
  site.ir("add new");
  site.ir("1 !done");
  site.hook.run(2s);
  // A wider filter is not retroactive either, not even for a peer that reads its log again.
  site.reload({endpoint_named("hook", {"task.*"}), endpoint_named("other", {"note.*"})});
  site.ir("2 !done");
  site.reload({});
  site.ir("add unheard");
  site.hook.run(3s);
  EXPECT_THAT(site.hook.accepted(), ElementsAre("task.added new", "task.finished new"));
}

TEST(Webhooks, APeerThatIsADayOffLosesNoEvent) {
  for (const std::chrono::hours ahead : {24h, -24h}) {
    for (std::size_t wrong = 0; wrong < 3; ++wrong) {
      Site site({endpoint_named("hook", {"incident.declared"})});
      site.hook.run(5s);
      site.cluster.set_ahead(wrong, ahead);
      for (std::size_t peer = 0; peer < 3; ++peer) {
        node::HttpRequest request = ReplicaCluster::get("/api/v1/incidents");
        request.method = "POST";
        request.body = R"({"title": "Down"})";
        request.uuid = {peer + 1, 1};
        ASSERT_EQ(site.cluster.ask(peer, request).status / 100, 2);
      }
      site.hook.run(30s);
      EXPECT_EQ(site.hook.accepted().size(), 3U) << wrong << " is ahead by " << ahead.count();
    }
  }
}

TEST(Webhooks, AnotherPeerRepeatsTheIdWhenTheOwnerDiesBeforeTheAnswer) {
  Site site;
  const std::size_t owner = site.find_owner();
  site.hook.answer = [](const Received&) { return std::nullopt; };
  site.ir("add second");
  site.cluster.crash(owner);
  site.hook.answer = {};
  site.hook.run(10s);
  site.cluster.start(owner);
  site.hook.run(10s);
  ASSERT_EQ(site.hook.requests.size(), 3U);
  EXPECT_EQ(site.hook.requests[1].id, site.hook.requests[2].id);
  EXPECT_NE(site.hook.requests[2].peer, owner);
  EXPECT_THAT(site.hook.accepted(), ElementsAre("task.added first", "task.added second"));
}

TEST(Webhooks, ThePeerAfterAnOwnerThatCannotReachTheEndpointSendsEachEventOnce) {
  Site site;
  const std::size_t owner = site.find_owner();
  site.hook.answer = [owner](const Received& request) {
    return request.peer == owner ? HttpResult{.error = "no route to host"} : HttpResult{204};
  };
  site.ir("add second");
  site.hook.run(2s);
  site.ir("add third", owner);
  EXPECT_THAT(site.hook.accepted(),
              ElementsAre("task.added first", "task.added second", "task.added third"));
  site.hook.run(3min);
  EXPECT_EQ(site.hook.requests.size(), 4U);
  EXPECT_EQ(site.hook.listing(owner)[0]["last_failure"], nullptr);
}

TEST(Webhooks, EachSideOfAPartitionSendsItsOwnEventsAndHealingRepeatsNone) {
  Site site;
  const std::size_t owner = site.find_owner();
  site.isolate(owner);
  site.ir("add minority", owner);
  site.ir("add majority", (owner + 1) % 3);
  site.hook.run(10s);
  const auto all =
      UnorderedElementsAre("task.added first", "task.added minority", "task.added majority");
  EXPECT_THAT(site.hook.accepted(), all);
  site.cluster.heal();
  site.hook.run(30s);
  EXPECT_THAT(site.hook.accepted(), all);
}

TEST(Webhooks, ARequestThatBothSidesHandledHasOneId) {
  Site site;
  site.isolate(0);
  site.hook.run(10s);
  site.ir("add shifts the numbers", 0);
  const SignedCommand command = site.cluster.command("add twice");
  site.cluster.ask(0, command);
  site.cluster.ask(1, command);
  site.hook.run(1s);
  ASSERT_EQ(site.hook.requests.size(), 3U);
  EXPECT_EQ(site.hook.requests[1].id, site.hook.requests[2].id);
}

TEST(Webhooks, WaitingEventsSurviveARestartOfAllPeers) {
  Site site;
  site.fail_with({0, {}, "connection refused"});
  for (const char* text : {"declare Down", "add one", "resolve", "note moves the log cursors"}) {
    site.ir(text);
    site.hook.run(6s);
  }
  for (std::size_t peer = 0; peer < 3; ++peer) site.cluster.crash(peer);
  for (std::size_t peer = 0; peer < 3; ++peer) site.cluster.start(peer);
  site.hook.answer = {};
  site.hook.run(10s);
  EXPECT_THAT(site.hook.accepted(),
              ElementsAre("incident.declared", "incident.renamed", "task.added one",
                          "incident.resolved", "note.added", "followup.created one"));
}

TEST(Webhooks, OnlyAPeerThatHasTheEndpointOwnsItAndEveryPeerListsIt) {
  for (std::size_t only = 0; only < 3; ++only) {
    Site site({endpoint_named("hook")}, [only](std::size_t peer, node::ReplicaConfig& config) {
      if (peer != only) config.app.of<slack::WebhookEndpoints>().clear();
    });
    site.fail_with({500});
    EXPECT_EQ(site.find_owner(), only);
    const json listing = site.hook.listing((only + 1) % 3);
    EXPECT_EQ(listing, site.hook.listing(only));
    EXPECT_EQ(listing[0]["host"], "hook.test");
    EXPECT_EQ(listing[0]["events"], json::array({"*"}));
    EXPECT_EQ(listing[0]["waiting"], 1);
    EXPECT_EQ(listing[0]["last_failure"]["error"], "HTTP 500");
    EXPECT_THAT(listing.dump() + site.logs(), testing::Not(HasSubstr("hidden-path")));
  }
}

TEST(Webhooks, APeerSendsWhatTheOwnersFilterLacks) {
  Site site({endpoint_named("hook", {"task.added"})});
  const std::size_t other = (site.find_owner() + 1) % 3;
  site.configs[other].app.of<slack::WebhookEndpoints>()[0].events = {"task.*"};
  site.cluster.driver(other).reconfigure(site.configs[other]);
  site.ir("1 !done");
  site.hook.run(125s);
  EXPECT_THAT(site.hook.accepted(), ElementsAre("task.added first", "task.finished first"));
}

TEST(Webhooks, ABadEventBacksOffAndBlocksNeitherOtherEventsNorOtherEndpoints) {
  Site site({endpoint_named("hook"), endpoint_named("silent")});
  site.hook.answer = [](const Received& request) -> std::optional<HttpResult> {
    if (request.endpoint == "silent") return std::nullopt;
    return HttpResult{request.summary() == "task.added bad" ? 400 : 200};
  };
  site.ir("add bad");
  site.ir("add good");
  EXPECT_THAT(site.hook.accepted(), ElementsAre("task.added good"));
  site.hook.run(45s);
  std::vector<crdt::Instant> times;
  for (const Received& one : site.hook.requests) {
    if (one.endpoint == "hook" && !one.accepted) times.push_back(one.time);
  }
  ASSERT_EQ(times.size(), 5U);
  for (std::size_t i = 1; i < times.size(); ++i) EXPECT_GE(times[i] - times[i - 1], 1s * (1 << i));
  EXPECT_EQ(site.hook.listing(1)[0]["last_failure"]["attempts"], 5);
  EXPECT_THAT(site.logs(), HasSubstr("webhook hook: delivery failed, 1 waiting: HTTP 400"));

  // A changed setting ends the wait.
  site.hook.answer = {};
  site.reload({endpoint_named("hook", {"*"}), endpoint_named("silent")});
  EXPECT_THAT(site.hook.accepted(), ElementsAre("task.added good", "task.added bad"));
  EXPECT_EQ(site.hook.listing(1)[0]["last_failure"], nullptr);
}

TEST(Webhooks, RetryAfterPausesTheEndpointAlsoForItsNextOwner) {
  Site site;
  site.fail_with({429, 40s});
  const std::size_t owner = site.find_owner();
  site.hook.answer = {};
  site.ir("add second");
  site.cluster.crash(owner);
  site.hook.run(38s);
  EXPECT_EQ(site.hook.requests.size(), 1U);
  site.hook.run(4s);
  EXPECT_THAT(site.hook.accepted(), ElementsAre("task.added first", "task.added second"));
}

TEST(Webhooks, AnOutageIsProbedSlowlyAndAFullOutboxLosesNothing) {
  Site site({endpoint_named("hook")}, with_limits({.waiting = 8}));
  site.fail_with({503});
  for (int i = 0; i < 30; ++i) site.ir("add task " + std::to_string(i));
  site.hook.run(60s);
  EXPECT_LE(site.hook.requests.size(), 8U);
  EXPECT_EQ(site.hook.listing(0)[0]["waiting"], 8);
  site.hook.answer = {};
  site.hook.run(45s);
  const std::vector<std::string> accepted = site.hook.accepted();
  EXPECT_EQ(accepted.size(), 30U);
  EXPECT_EQ(std::set(accepted.begin(), accepted.end()).size(), 30U);
  for (std::size_t peer = 0; peer < 3; ++peer) EXPECT_EQ(site.hook.listing(peer)[0]["waiting"], 0);
}

TEST(Webhooks, AnEventIsGivenUpOnceAndVisibly) {
  Site site({endpoint_named("hook")}, with_limits({.give_up_after = 20s}));
  site.fail_with({500});
  const std::size_t owner = site.find_owner();
  site.hook.run(25s);
  EXPECT_THAT(site.logs(), HasSubstr("gave up " + site.hook.requests[0].id));
  EXPECT_THAT(site.cluster.ask(owner, ReplicaCluster::get("/metrics")).body,
              HasSubstr("muster_webhooks_given_up_total 1"));
  site.hook.answer = {};
  site.cluster.crash(owner);
  site.hook.run(10s);
  EXPECT_THAT(site.hook.accepted(), IsEmpty());
  const json listed = site.hook.listing((owner + 1) % 3)[0];
  EXPECT_EQ(listed["given_up"], 1);
  EXPECT_EQ(listed["waiting"], 0);
}

TEST(Webhooks, ATrackerFollowsEveryFollowUp) {
  Site site({endpoint_named("hook", {"followup.*"})});
  for (const char* text : {"declare Down", "add early", "add left", "1 !done", "resolve",
                           "add late", "2 !done", "2 !red", "reopen", "3 !done", "resolve"}) {
    site.ir(text);
    site.hook.run(2s);
  }
  EXPECT_THAT(site.hook.accepted(), ElementsAre("followup.created left", "followup.created late",
                                                "followup.finished left", "followup.reopened left",
                                                "followup.finished late"));
}

TEST(Webhooks, ATrackerLearnsWhatAnotherSideDidToTheTasksOfAResolvedIncident) {
  Site site({endpoint_named("hook", {"followup.*"})});
  site.ir("declare Down");
  site.ir("add known");
  site.isolate(2);
  site.hook.run(10s);
  site.ir("add unseen", 2);
  site.ir("1 !done", 2);
  site.hook.run(2s);
  site.ir("resolve");
  site.hook.run(3s);
  site.cluster.heal();
  site.hook.run(30s);
  EXPECT_THAT(site.hook.accepted(), ElementsAre("followup.created known", "followup.finished known",
                                                "followup.created unseen"));
}

TEST(Webhooks, ATrackerLearnsThatAnotherSideKeptAFinishedFollowUpOpen) {
  Site site({endpoint_named("hook", {"followup.*"})});
  for (const char* text : {"declare Down", "add disputed", "resolve"}) site.ir(text);
  site.hook.run(3s);
  site.isolate(2);
  site.hook.run(10s);
  site.ir("cancel 1");
  site.hook.run(3s);
  site.ir("1 !green", 2);
  site.hook.run(3s);
  site.cluster.heal();
  site.hook.run(30s);
  EXPECT_THAT(site.hook.accepted(),
              ElementsAre("followup.created disputed", "followup.finished disputed",
                          "followup.reopened disputed"));
}

TEST(Webhooks, WithoutSlackAnIncidentOfUnknownPrivacyWaitsVisibly) {
  Site site({endpoint_named("hook", {}, false)});
  site.ir("add no incident here", 0, "C2");
  site.ir("declare");
  site.ir("sev 2");
  site.hook.run(65s);
  EXPECT_THAT(site.hook.requests, IsEmpty());
  const json listed = site.hook.listing(0)[0];
  EXPECT_EQ(listed["waiting"], 2);
  EXPECT_THAT(listed["last_failure"]["error"].get<std::string>(), HasSubstr("private"));
}

TEST(Webhooks, ReportEditsOfThePostmortem) {
  Site site({endpoint_named("hook", {"postmortem.*"})});
  for (const char* text : {"declare Outage", "impact: EU", "impact: a &lt; b"}) site.ir(text);
  ASSERT_THAT(site.hook.accepted(), ElementsAre("postmortem.edited", "postmortem.edited"));
  const json event = site.hook.requests.back().body["data"]["event"];
  EXPECT_EQ(event["subject"], "impact");
  EXPECT_EQ(event["old"], "EU");
  EXPECT_THAT(event["new"].get<std::string>(), testing::EndsWith("a < b"));
}

}  // namespace
}  // namespace tests::webhooks
