// Webhooks on replicas that call the fake Slack.
#include "slack/features/webhooks/settings.h"
#include "tests/node/replica/incident/team.h"
#include "tests/node/replica/webhooks/receiver.h"

namespace tests::incident {
namespace {

struct HookedWorld : app::World {
  HookedWorld()
      : World([](slack::AppSettings& app) {
          const std::vector<std::string> types{"incident.declared", "task.added"};
          app.of<slack::WebhookEndpoints>() = {webhooks::endpoint_named("hook", types, false),
                                               webhooks::endpoint_named("trusted", types, true)};
        }) {
    slack.users().add({"U1", "Ann"});
  }

  void ir(const std::string& text) {
    type("/ir " + text);
    for (int i = 0; i < 4; ++i) {
      run(1s);
      hook.run(200ms);
    }
  }

  webhooks::Receiver hook{cluster};
};

TEST(WebhookPrivacy, AChannelIsSentFromItsDeclarationUntilItBecomesPrivate) {
  HookedWorld world;
  world.ir("add before");
  EXPECT_THAT(world.hook.accepted(), IsEmpty());
  world.ir("declare Down");
  world.slack.people().convert_to_private(world.now(), "C1", "U1");
  world.run(5s);
  world.ir("add secret");
  world.hook.run(70s);
  EXPECT_THAT(world.hook.accepted(),
              testing::UnorderedElementsAre("incident.declared", "task.added before"));
  EXPECT_THAT(world.hook.accepted("trusted"),
              ElementsAre("task.added before", "incident.declared", "task.added secret"));
  EXPECT_EQ(world.hook.listing(0)[0]["waiting"], 0);
}

TEST(WebhookPrivacy, AChannelThatBecamePrivateWithoutAnEventIsNotSent) {
  HookedWorld world;
  world.ir("declare Down");
  world.run(2min);
  world.slack.directory().at("C1").is_private = true;
  world.ir("add secret");
  world.hook.run(70s);
  EXPECT_THAT(world.hook.accepted(), ElementsAre("incident.declared"));
}

TEST(WebhookPrivacy, ANewPrivateIncidentReachesOnlyTheEndpointThatIncludesThem) {
  HookedWorld world;
  world.ir("declare --new --private Breach");
  EXPECT_THAT(world.hook.accepted(), IsEmpty());
  EXPECT_THAT(world.hook.accepted("trusted"), ElementsAre("incident.declared"));
  EXPECT_EQ(world.hook.listing(0)[0]["waiting"], 0);
}

TEST(WebhookPrivacy, DeliveryGoesOnWhileSlackIsDown) {
  bool down = false;
  slack::fake::SlackWebApi slack("xoxb-configured", {});
  slack.users().add({"U1", "Ann"});
  std::optional<ReplicaCluster> cluster;
  ReplicaCluster::Options options;
  options.configure = [](std::size_t, node::ReplicaConfig& config) {
    config.app.of<slack::WebhookEndpoints>() = {
        webhooks::endpoint_named("hook", {"task.added"}, false)};
  };
  options.slack = [&](std::size_t, const node::ApiCall& call) -> node::ApiAnswer {
    if (down) return {.call = call.call, .unsent = true};
    const auto reply = slack.perform(cluster->now().wall, call.method, call.body, call.token,
                                     call.image, call.url);
    return {call.call, reply.status, reply.retry_after, reply.body};
  };
  webhooks::Receiver hook(cluster.emplace(3, 1, options));
  cluster->settle();
  cluster->type(0, "declare Down");
  hook.run(10s);
  down = true;
  std::set<std::string> ids;
  for (std::size_t i = 1; i <= 20; ++i) {
    cluster->type(i % 3, "add task " + std::to_string(i));
    hook.run(6s);  // An event waits five seconds for Slack to confirm that the channel is public.
    for (const webhooks::Received& one : hook.requests) ids.insert(one.id);
    ASSERT_EQ(ids.size(), i);
  }
  EXPECT_EQ(hook.requests.size(), 20U);
}

}  // namespace
}  // namespace tests::incident
