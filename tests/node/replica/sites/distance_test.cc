// A reply waits for distant peers without any setting.
#include <gtest/gtest.h>

#include <algorithm>

#include "tests/support/replica_cluster.h"

namespace tests {
namespace {

using namespace std::chrono_literals;

// Delays the first peer's next probe. While the cluster is idle, it sends nothing else unasked.
void delay_next_probe(ReplicaCluster& cluster, std::chrono::milliseconds delay) {
  const auto is_probe = [](const auto& one) { return one.first == 0 && !one.second.sends.empty(); };
  for (bool is_sent = false; !is_sent;) {
    const auto known = std::ssize(cluster.effects());
    cluster.stall(true);
    cluster.pass(1ms);
    is_sent = std::any_of(cluster.effects().begin() + known, cluster.effects().end(), is_probe);
    if (is_sent) cluster.pass(delay);
    cluster.stall(false);
    cluster.pump();
  }
}

TEST(DistantSites, AReplyWaitsForTheRoundTripButNotUntilAProxyGivesUp) {
  for (const auto trip : {200ms, 600ms}) {
    ReplicaCluster cluster(2, 1);
    ASSERT_TRUE(cluster.settle());
    cluster.pass(10s);
    for (int i = 0; i < 3; ++i) delay_next_probe(cluster, trip);
    cluster.stall(true);
    const node::ExchangeId exchange = cluster.submit(0, cluster.request(cluster.command("add x")));
    cluster.pass(trip + 25ms);
    EXPECT_EQ(cluster.reply(0, exchange), nullptr) << trip;
    cluster.pass(std::min(trip, 700ms - trip - 25ms));
    EXPECT_NE(cluster.reply(0, exchange), nullptr) << trip;
  }
}

}  // namespace
}  // namespace tests
