// Upgrades a cluster of the released binary to the current one, peer by peer, under traffic.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <iostream>
#include <thread>

#include "tests/cluster/persona/driver.h"
#include "tests/cluster/persona/noisy_photo.h"
#include "tests/upgrade/fixture.h"
#include "tests/upgrade/workload.h"

namespace tests {
namespace {

using testing::AllOf;
using testing::HasSubstr;

constexpr std::chrono::milliseconds kStepInterval{100};

TEST_F(Upgrade, RollingUpgradeUnderTrafficLosesNothing) {
  await_convergence(cluster);

  const std::array workloads = {incident_workload(cluster, *slack),
                                lifecycle_workload(cluster, *slack),
                                persona_workload(cluster, *slack)};
  std::jthread traffic([&](const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      for (const auto& workload : workloads) workload->step();
      std::this_thread::sleep_for(kStepInterval);
    }
  });

  for (int upgraded = 0; upgraded <= cluster.size(); ++upgraded) {
    if (upgraded > 0) {
      ASSERT_TRUE(cluster[upgraded].stop()) << logs_of(cluster);
      std::this_thread::sleep_for(10 * kStepInterval);  // Gives the peer writes to catch up on.
      start_upgraded(upgraded);
    }
    std::cout << "upgraded peers: " << upgraded << std::endl;
    await_convergence(cluster);
    for (const auto& workload : workloads) workload->check_stage(upgraded);
    ASSERT_FALSE(HasFailure()) << logs_of(cluster);
  }

  traffic.request_stop();
  traffic.join();
  await_convergence(cluster);
  for (const auto& workload : workloads) workload->check_final();
  await_convergence(cluster);
}

// Peer 3 runs the release throughout: it writes events, and forwards the model to peer 2.
TEST_F(Upgrade, ReadModelsCountTheEventsOfTheRelease) {
  const auto run = [&](const std::string& text) {
    ASSERT_THAT(reply_on(cluster[3], "C1", text), HasSubstr("#"));
  };
  await_convergence(cluster);
  for (const char* text :
       {"add one <@U2>", "add two", "add three", "done 1 2", "3 !red", "take 3"}) {
    run(text);
  }
  await_convergence(cluster);
  ASSERT_TRUE(cluster[1].stop() && cluster[2].stop());
  start_upgraded(1);
  await_convergence(cluster, {1, 3});
  const auto file = nlohmann::json::parse(
      R"({"models": {"all": {"events": "*", "group_by": "type", "aggregate": "count"}}})");
  ASSERT_TRUE(cluster[1].admin().ask("POST", "/apply", file));
  await_convergence(cluster, {1, 3});
  ASSERT_TRUE(cluster[1].stop());
  run("3 !done");
  start_upgraded(2);
  await_convergence(cluster, {2, 3});
  cluster[1].start().value();
  await_convergence(cluster);
  for (const int peer : {1, 2}) {
    EXPECT_EQ(checked_output({muster_binary(), "models", "show", "all", "--csv", "--complete",
                              "--config", cluster[peer].config()}),
              "type,count\r\ntask.added,3\r\ntask.assigned,2\r\ntask.finished,3\r\n"
              "task.status_changed,1\r\n");
  }
}

// Peer 2 can get the entries only from the released peer.
TEST_F(Upgrade, AReleasedPeerStoresAndForwardsAuditEntries) {
  await_convergence(cluster);
  ASSERT_TRUE(cluster[1].stop() && cluster[2].stop());
  start_upgraded(1);
  await_convergence(cluster, {1, 3});
  // The release has audited the invitations of the other peers.
  const std::size_t before = cluster[1].admin().ask("GET", "/audit").value()["entries"].size();
  ASSERT_TRUE(cluster[1].admin().ask("PUT", "/config/k", {{"value", 1}}));
  ASSERT_TRUE(cluster[1].admin().ask("DELETE", "/config/k"));
  const nlohmann::json log = cluster[1].admin().ask("GET", "/audit").value();
  ASSERT_EQ(log["entries"].size(), before + 2);
  await_convergence(cluster, {1, 3});
  ASSERT_TRUE(cluster[1].stop() && cluster[3].stop());
  cluster[3].start().value();
  start_upgraded(2);
  await_convergence(cluster, {2, 3});
  EXPECT_EQ(cluster[2].admin().ask("GET", "/audit").value(), log);
}

// Peers 1 and 2 never run together after the write, so the data can only travel through peer 3.
TEST_F(Upgrade, AReleasedPeerStoresAndForwardsTokensPairsAndPictures) {
  await_convergence(cluster);
  ASSERT_TRUE(cluster[1].stop() && cluster[2].stop());
  start_upgraded(1);
  await_convergence(cluster, {1, 3});
  PersonaDriver driver(cluster, *slack);
  driver.away_photo = noisy_photo(1, 1'024);
  driver.enroll(1, "UANN");
  await_convergence(cluster, {1, 3});

  ASSERT_TRUE(cluster[1].stop() && cluster[3].stop());
  cluster[3].start().value();
  start_upgraded(2);
  await_convergence(cluster, {2, 3});
  ASSERT_EQ(driver.entry(2, "UANN")["state"], "active");
  driver.set_status(2, "UANN", PersonaDriver::kAway);
  driver.await_away("UANN");
  driver.set_status(2, "UANN", "");
  driver.await_own("UANN");
}

// As above, peer 2 can get the new data only from the released peer, which also changes it.
TEST_F(Upgrade, AReleasedPeerStoresAndForwardsIncidentsLinksNotesAndPins) {
  const std::string link = "<https://ci.example.com/4127|deploy 4127>";
  const auto run = [&](int peer, const std::string& text) {
    return reply_on(cluster[peer], "C1", text);
  };
  await_convergence(cluster);
  ASSERT_THAT(run(1, "add restart the cache"), HasSubstr("#1"));
  ASSERT_THAT(run(1, "add page the vendor"), HasSubstr("#2"));
  await_convergence(cluster);
  ASSERT_TRUE(cluster[1].stop() && cluster[2].stop());
  start_upgraded(1);
  await_convergence(cluster, {1, 3});
  ASSERT_THAT(run(1, "declare Checkout is down sev 1"), HasSubstr("declared"));
  ASSERT_THAT(run(1, "add roll back " + link), HasSubstr(link));
  ASSERT_THAT(run(1, "note the errors began at noon"), HasSubstr("noted"));
  ASSERT_THAT(run(1, "note 2 their ticket is 881"), HasSubstr("noted"));
  pin_message(1, "C1", "the pool is exhausted");
  await_convergence(cluster, {1, 3});

  ASSERT_TRUE(cluster[1].stop() && cluster[3].stop());
  cluster[3].start().value();
  start_upgraded(2);
  await_convergence(cluster, {2, 3});
  EXPECT_THAT(run(3, "list"), AllOf(HasSubstr("*3 tasks* of 3"), HasSubstr("deploy 4127")));
  ASSERT_THAT(run(3, "3 !red"), HasSubstr("!red"));
  await_convergence(cluster, {2, 3});
  EXPECT_THAT(run(2, "status"),
              AllOf(HasSubstr("SEV1 · Checkout is down"), HasSubstr(link + " · !red")));
  EXPECT_THAT(run(2, "history 2"), HasSubstr("their ticket is 881"));
  const auto is_complete =
      AllOf(HasSubstr("added #1 “restart the cache”"), HasSubstr("added #2 “page the vendor”"),
            testing::ContainsRegex("declared the incident.*added #3.*began at noon.*ticket is 881"),
            HasSubstr("the pool is exhausted"), HasSubstr("!red"));
  EXPECT_THAT(run(2, "timeline"), is_complete);

  ASSERT_TRUE(cluster[3].stop());
  start_upgraded(3);
  cluster[1].start().value();
  await_convergence(cluster);
  for (const int peer : kThreePeers) EXPECT_THAT(run(peer, "timeline"), is_complete);
}

}  // namespace
}  // namespace tests
