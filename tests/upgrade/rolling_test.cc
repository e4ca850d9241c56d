// Upgrades a cluster of the released binary to the current one, peer by peer, under traffic.
#include <gtest/gtest.h>

#include <iostream>
#include <thread>

#include "tests/cluster/persona/driver.h"
#include "tests/cluster/persona/noisy_photo.h"
#include "tests/upgrade/release.h"
#include "tests/upgrade/workload.h"

namespace tests {
namespace {

constexpr std::chrono::milliseconds kStepInterval{100};
constexpr int kDrainMs = 500;  // Long enough for commands to reach a draining peer.

struct Upgrade : testing::Test {
  // Only the current binary accepts the new settings.
  void start_upgraded(std::size_t peer) {
    cluster.set_binary(peer, muster_binary());
    cluster.enable_oauth(peer);
    cluster.start(peer);
  }

  std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  Deployment cluster{{.api_url = slack->url(),
                      .bot_token = node::cli::kDemoToken,
                      .binary = released_binary(),
                      .drain_ms = kDrainMs}};
};

TEST_F(Upgrade, RollingUpgradeUnderTrafficLosesNothing) {
  const auto converged = [&] { return cluster.converged(); };
  ASSERT_TRUE(poll_until(converged)) << cluster.logs();

  const std::array workloads = {incident_workload(cluster, *slack),
                                persona_workload(cluster, *slack)};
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
      start_upgraded(peer);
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

// Peers 0 and 1 never run together after the write, so the data can only travel through peer 2.
TEST_F(Upgrade, AReleasedPeerStoresAndForwardsTokensPairsAndPictures) {
  await_convergence(cluster);
  ASSERT_TRUE(cluster.stop(0) && cluster.stop(1));
  start_upgraded(0);
  await_convergence(cluster, {0, 2});
  PersonaDriver driver(cluster, *slack);
  driver.away_photo = noisy_photo(1, 1'024);
  driver.enroll(0, "UANN");
  await_convergence(cluster, {0, 2});

  ASSERT_TRUE(cluster.stop(0) && cluster.stop(2));
  cluster.start(2);
  start_upgraded(1);
  await_convergence(cluster, {1, 2});
  ASSERT_EQ(driver.entry(1, "UANN")["state"], "active");
  driver.set_status(1, "UANN", PersonaDriver::kAway);
  driver.await_away("UANN");
  driver.set_status(1, "UANN", "");
  driver.await_own("UANN");
}

}  // namespace
}  // namespace tests
