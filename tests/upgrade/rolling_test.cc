// Upgrades a cluster of the released binary to the current one, peer by peer, under traffic.
#include <gtest/gtest.h>

#include <iostream>
#include <thread>

#include "tests/upgrade/release.h"
#include "tests/upgrade/workload.h"

namespace tests {
namespace {

constexpr std::chrono::milliseconds kStepInterval{100};
constexpr int kDrainMs = 500;  // Long enough for commands to reach a draining peer.

TEST(Upgrade, RollingUpgradeUnderTrafficLosesNothing) {
  const auto slack = node::cli::DemoSlack::open().value();
  Deployment cluster({.api_url = slack->url(),
                      .bot_token = node::cli::kDemoToken,
                      .binary = released_binary(),
                      .drain_ms = kDrainMs});
  const auto converged = [&] { return cluster.converged(); };
  ASSERT_TRUE(poll_until(converged)) << cluster.logs();

  const std::array workloads = {incident_workload(cluster, *slack)};
  std::jthread traffic([&](const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      for (const auto& workload : workloads) workload->step();
      std::this_thread::sleep_for(kStepInterval);
    }
  });

  for (std::size_t upgraded = 0; upgraded <= Deployment::kPeers.size(); ++upgraded) {
    if (upgraded > 0) {
      const std::size_t peer = upgraded - 1;
      ASSERT_TRUE(cluster.stop(peer)) << cluster.logs();
      std::this_thread::sleep_for(10 * kStepInterval);  // Gives the peer writes to catch up on.
      cluster.set_binary(peer, muster_binary());
      cluster.start(peer);
    }
    std::cout << "upgraded peers: " << upgraded << std::endl;
    ASSERT_TRUE(poll_until(converged)) << cluster.logs();
    for (const auto& workload : workloads) workload->check_stage(upgraded);
    ASSERT_FALSE(HasFailure()) << cluster.logs();
  }

  traffic.request_stop();
  traffic.join();
  ASSERT_TRUE(poll_until(converged)) << cluster.logs();
  for (const auto& workload : workloads) workload->check_final();
  EXPECT_TRUE(poll_until(converged)) << cluster.logs();
}

}  // namespace
}  // namespace tests
