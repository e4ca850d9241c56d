// `muster peers remove` between two real peers whose link passes through a relay.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "node/demo/harness/loopback_port.h"
#include "node/demo/harness/relay.h"
#include "node/net/host_port.h"
#include "tests/cluster/roster_cluster.h"

namespace {

class SafeRemoval : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(cluster.serve("a"));
    ASSERT_EQ(cluster.join("b", cluster.invite()).code, 0);
    const nlohmann::json direct = cluster.peers("a")["peers"];
    for (const nlohmann::json& peer : direct) {
      const auto port = node::parse_host_port(peer["address"].get<std::string>()).value().port;
      lanes.push_back(relay.open(port).value());
      cluster.configure(peer["name"], "/peers/address", node::cli::loopback_address(lanes.back()));
      ASSERT_TRUE(cluster.serve(peer["name"]));
    }
    ASSERT_TRUE(cluster.eventually([&] { return knows_lanes("a") && knows_lanes("b"); }));
    ASSERT_TRUE(cluster.serve("b"));  // The first link may have used the old addresses.
    ASSERT_TRUE(cluster.eventually(
        [&] { return cluster.linked("a") == 1 && cluster.get("b", "/readyz") == "ready\n"; }));
    ASSERT_TRUE(cluster.settle({"a", "b"}));
  }

  bool knows_lanes(const std::string& at) {
    const nlohmann::json peers = cluster.peers(at)["peers"];
    return peers[0]["address"] == node::cli::loopback_address(lanes[0]) &&
           peers[1]["address"] == node::cli::loopback_address(lanes[1]);
  }

  void set_link(const node::cli::LaneFaults& passage) {
    for (const std::uint16_t lane : lanes) relay.set(lane, {passage, passage});
  }

  node::cli::Relay relay;
  std::vector<std::uint16_t> lanes;
  tests::RosterCluster cluster;
};

TEST_F(SafeRemoval, IsRefusedWhileTheLinkHoldsAChangeBack) {
  set_link({.held = true});
  ASSERT_THAT(cluster.say("b", "add only on b"), testing::HasSubstr("only on b"));
  const tests::CommandResult refused = cluster.operate({"peers", "remove", "b"});
  EXPECT_EQ(refused.code, 1) << refused.output;
  EXPECT_THAT(refused.output, testing::HasSubstr("--force"));
  EXPECT_EQ(cluster.peers("a")["peers"][1]["state"], "active");

  set_link({});
  ASSERT_TRUE(cluster.eventually([&] {
    return cluster.operate({"peers", "remove", "b"}).code == 0;
  }));
  EXPECT_THAT(cluster.say("a", "list all"), testing::HasSubstr("only on b"));
}

TEST_F(SafeRemoval, WaitsForAChangeOnASlowLink) {
  set_link({.delay = std::chrono::milliseconds(200)});
  ASSERT_THAT(cluster.say("b", "add just in time"), testing::HasSubstr("just in time"));
  const tests::CommandResult removed = cluster.operate({"peers", "remove", "b"});
  EXPECT_EQ(removed.code, 0) << removed.output;
  EXPECT_THAT(removed.output, testing::HasSubstr("All its data is kept"));
  EXPECT_THAT(cluster.say("a", "list all"), testing::HasSubstr("just in time"));
  EXPECT_EQ(cluster.get("b", "/readyz"), "removed\n");
  EXPECT_THAT(cluster.muster({"audit", "--config", cluster.dir("a") + "/config.json"}).output,
              testing::HasSubstr("peer.remove"));
}

TEST_F(SafeRemoval, ReportsThatNoActivePeerOrNoPeerRemains) {
  ASSERT_EQ(cluster.operate({"peers", "drain", "a"}).code, 0);
  EXPECT_THAT(cluster.operate({"peers", "remove", "b"}).output,
              testing::HasSubstr("Warning: no peer is active"));
  EXPECT_THAT(cluster.operate({"peers", "remove", "a", "--force"}).output,
              testing::HasSubstr("the cluster has ended"));
}

}  // namespace
