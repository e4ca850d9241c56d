// `muster peers remove` between two real peers whose link passes through a relay.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "node/demo/harness/loopback_port.h"
#include "node/demo/harness/relay.h"
#include "tests/cluster/cluster.h"

namespace {

class SafeRemoval : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(cluster[1].start());
    invite_and_join(cluster, cluster[2]).value();
    for (tests::LocalPeer& peer : cluster) {
      lanes.push_back(relay.open(peer.peers_port()).value());
      const std::string address = node::cli::loopback_address(lanes.back());
      peer.merge_settings({{"peers", {{"address", address}}}}).value();
      ASSERT_TRUE(peer.restart());
    }
    ASSERT_TRUE(tests::poll_until([&] { return knows_lanes(1) && knows_lanes(2); }));
    ASSERT_TRUE(cluster[2].restart());  // The first link may have used the old addresses.
    ASSERT_TRUE(tests::poll_until([&] {
      return tests::links_on(cluster[1]) == 1 && tests::readiness_of(cluster[2]) == "ready\n";
    }));
    ASSERT_EQ(tests::settle(cluster), "");
  }

  bool knows_lanes(int at) {
    const nlohmann::json peers = tests::roster_on(cluster[at])["peers"];
    return peers[0]["address"] == node::cli::loopback_address(lanes[0]) &&
           peers[1]["address"] == node::cli::loopback_address(lanes[1]);
  }

  void set_link(const node::cli::LaneFaults& passage) {
    for (const std::uint16_t lane : lanes) relay.set(lane, {passage, passage});
  }

  node::cli::Relay relay;
  std::vector<std::uint16_t> lanes;
  tests::LocalCluster cluster = tests::found_cluster(2);
};

TEST_F(SafeRemoval, IsRefusedWhileTheLinkHoldsAChangeBack) {
  set_link({.held = true});
  ASSERT_THAT(tests::run_slack(cluster[2], "add only on b"), testing::HasSubstr("only on b"));
  const node::cli::CommandResult refused = run_as_operator(cluster, {"peers", "remove", "b"});
  EXPECT_EQ(refused.code, 1) << refused.output;
  EXPECT_THAT(refused.output, testing::HasSubstr("--force"));
  EXPECT_EQ(tests::roster_on(cluster[1])["peers"][1]["state"], "active");

  set_link({});
  ASSERT_TRUE(tests::poll_until(
      [&] { return run_as_operator(cluster, {"peers", "remove", "b"}).code == 0; }));
  EXPECT_THAT(tests::run_slack(cluster[1], "list all"), testing::HasSubstr("only on b"));
}

TEST_F(SafeRemoval, WaitsForAChangeOnASlowLink) {
  set_link({.delay = std::chrono::milliseconds(200)});
  ASSERT_THAT(tests::run_slack(cluster[2], "add just in time"), testing::HasSubstr("just in time"));
  const node::cli::CommandResult removed = run_as_operator(cluster, {"peers", "remove", "b"});
  EXPECT_EQ(removed.code, 0) << removed.output;
  EXPECT_THAT(removed.output, testing::HasSubstr("All its data is kept"));
  EXPECT_THAT(tests::run_slack(cluster[1], "list all"), testing::HasSubstr("just in time"));
  EXPECT_EQ(tests::readiness_of(cluster[2]), "removed\n");
  EXPECT_THAT(run_cli(cluster, {"audit", "--config", cluster[1].config()}).output,
              testing::HasSubstr("peer.remove"));
}

TEST_F(SafeRemoval, ReportsThatNoActivePeerOrNoPeerRemains) {
  ASSERT_EQ(run_as_operator(cluster, {"peers", "drain", "a"}).code, 0);
  EXPECT_THAT(run_as_operator(cluster, {"peers", "remove", "b"}).output,
              testing::HasSubstr("Warning: no peer is active"));
  EXPECT_THAT(run_as_operator(cluster, {"peers", "remove", "a", "--force"}).output,
              testing::HasSubstr("the cluster has ended"));
}

}  // namespace
