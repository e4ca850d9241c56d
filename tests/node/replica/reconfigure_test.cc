// A setting that changes on running peers disturbs only what uses it.
#include "slack/features/webhooks/settings.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

using ChangeConfig = std::function<void(node::ReplicaConfig&)>;

void reconfigure_all(Shop& team, const ChangeConfig& change) {
  for (std::size_t peer = 0; peer < 3; ++peer) {
    change(team.cluster.config(peer));
    team.cluster.driver(peer).reconfigure(team.cluster.config(peer));
  }
}

void keep_for_900_days(node::ReplicaConfig& config) { config.retention.keep = 900 * 24h; }

void add_a_webhook(node::ReplicaConfig& config) {
  config.app.of<slack::WebhookEndpoints>().push_back({"audit", "https://hook.test/", {"secret"}});
}

TEST(ChangedSetting, DoesNotRepeatAPageThatIsBeingSent) {
  for (const auto change : {keep_for_900_days, add_a_webhook}) {
    Shop team;
    team.write("POST", "/alerts/generic", {{"title", "Disk"}, {"severity", "error"}}, {team.token});
    team.cluster.pass(500ms);  // The provider answers only in wait().
    reconfigure_all(team, change);
    team.cluster.pass(1s);
    team.wait(40s);
    EXPECT_EQ(std::ranges::count(team.received(), "ntfy ann"), 1);
  }
}

TEST(ChangedSetting, TheRetentionReachesTheOthersOverTheOpenLinks) {
  Shop team;
  const auto dials = [&] {
    std::size_t count = 0;
    for (const auto& [peer, effects] : team.cluster.effects()) count += effects.dials.size();
    return count;
  };
  const std::size_t before = dials();
  reconfigure_all(team, keep_for_900_days);
  team.wait(15s);
  EXPECT_EQ(dials(), before);
  const json status = team.read("//status");
  EXPECT_EQ(status["retention"]["days"], 900);
  for (const json& peer : status["peers"]) EXPECT_EQ(peer["retention_days"], 900);
}

}  // namespace
}  // namespace tests::paging
