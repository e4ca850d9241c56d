// What a console learns about an outage of Slack.
#include "slack/features/webhooks/settings.h"
#include "slack/workspace/outbound/web_api.h"
#include "tests/node/replica/api/client.h"
#include "tests/node/replica/webhooks/receiver.h"

namespace tests::api {
namespace {

// Polls as an open console does.
json slack_state_on(ApiTeam& team, std::size_t peer) {
  for (int poll = 0; poll < 2; ++poll) {
    team.read("/session", {kOperator, peer});
    team.cluster.pass(5s);
  }
  json state = team.read("/session", {kOperator, peer})["slack"];
  EXPECT_EQ(state["enabled"], true);
  state.erase("enabled");
  return state;
}

TEST(ApiSlackState, EveryPeerReportsAnOutageAndWhatWaitsForItsEnd) {
  ApiTeam team;
  const auto expect_everywhere = [&](bool unreachable, const json& waiting) {
    for (std::size_t peer = 0; peer < 3; ++peer) {
      EXPECT_EQ(slack_state_on(team, peer),
                json({{"unreachable", unreachable}, {"waiting", waiting}}))
          << peer;
    }
  };
  const std::string incident = team.declare({{"title", "Before"}});
  team.run(20s);
  expect_everywhere(false, json::array());
  team.outage = true;
  expect_everywhere(true, json::array());
  team.write("POST", incident + "/tasks", {{"text", "roll back"}});
  expect_everywhere(true, json::array({"board", "notices"}));
  team.declare({{"title", "During"}});
  expect_everywhere(true, {"board", "channels", "notices"});
  team.outage = false;
  expect_everywhere(false, json::array());
}

TEST(ApiSlackState, WebhooksDoNotWaitForSlack) {
  ApiTeam team([](slack::AppSettings& app) {
    app.of<slack::WebhookEndpoints>() = {webhooks::endpoint_named("hook")};
  });
  team.declare({{"title", "Before"}});
  team.run(20s);
  team.outage = true;
  for (std::size_t peer = 0; peer < 3; ++peer) {
    EXPECT_EQ(slack_state_on(team, peer), json::parse(R"({"unreachable": true, "waiting": []})"));
    EXPECT_GT(team.read("/webhooks", {kOperator, peer})["webhooks"][0]["waiting"], 0);
  }
}

TEST(ApiSlackState, IsProbedOnlyOnDemandAndOneFailureIsNoOutage) {
  ApiTeam team;
  const auto probes = [&] {
    return std::ranges::count(team.calls, slack::kTestApi, &node::ApiCall::method);
  };
  team.cluster.pass(1min);
  EXPECT_EQ(probes(), 0);
  team.loses_response = slack::kTestApi;
  for (int poll = 0; poll < 20; ++poll) {
    EXPECT_EQ(team.read("/session")["slack"]["unreachable"], false);
    team.cluster.pass(100ms);
  }
  EXPECT_EQ(probes(), 2);
  team.rate_limited = slack::kTestApi;
  EXPECT_EQ(slack_state_on(team, 0)["unreachable"], false);
}

TEST(ApiSlackState, TheProbeObeysRetryAfter) {
  ApiTeam team;
  team.rate_limited = slack::kTestApi;
  team.retry_after = 30s;
  const auto probes_after = [&](int seconds) {
    for (int poll = 0; poll < seconds; ++poll) {
      team.read("/session");
      team.cluster.pass(1s);
    }
    return std::ranges::count(team.calls, slack::kTestApi, &node::ApiCall::method);
  };
  EXPECT_EQ(probes_after(29), 1);
  EXPECT_EQ(probes_after(5), 2);
}

}  // namespace
}  // namespace tests::api
