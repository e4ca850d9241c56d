// Real peers that all restart on new addresses, and find each other through peers.seeds.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <fstream>
#include <nlohmann/json.hpp>

#include "node/demo/harness/loopback_port.h"
#include "node/net/tcp.h"
#include "tests/cluster/cluster.h"
#include "tests/cluster/seeds/private_hosts.h"
#include "tests/support/places.h"

namespace {

using nlohmann::json;
using testing::HasSubstr;
using testing::Not;
using tests::LocalCluster;

class MovedCluster : public testing::Test {
 protected:
  void SetUp() override {
    cluster.start_all().value();
    ASSERT_TRUE(all_linked());
    ASSERT_TRUE(tests::poll_until([&] { return all_active(); }));
    for (tests::LocalPeer& peer : cluster) peer.kill();
  }

  bool all_active() {
    const json roster = tests::roster_on(cluster[1]);
    return !roster.dump().contains("joining") && cluster.settled();
  }

  bool all_linked() {
    return tests::poll_until([&] {
      return std::ranges::all_of(cluster,
                                 [](const auto& peer) { return tests::links_on(peer) == 2; });
    });
  }

  void move(int peer, const std::string& address, const json& seeds) {
    const json section{{"listen", address}, {"address", address}, {"seeds", seeds}};
    cluster[peer].merge_settings({{"peers", section}}).value();
  }

  // Moves all peers to new ports of `host`. The only seed is the new address of "b".
  void restart_on(const std::string& host) {
    const auto ports = node::cli::free_loopback_ports(3).value();
    const auto address = [&](int peer) { return host + ":" + std::to_string(ports[peer - 1]); };
    for (const int peer : tests::kThreePeers) {
      move(peer, address(peer), json::array({address(2)}));
      ASSERT_TRUE(cluster[peer].start());
    }
  }

  void expect_reunion() {
    for (tests::LocalPeer& peer : cluster) tests::run_slack(peer, "add written on " + peer.name());
    ASSERT_TRUE(all_linked());
    ASSERT_EQ(tests::settle(cluster), "");
    const std::string list = tests::run_slack(cluster[3], "list");
    for (tests::LocalPeer& peer : cluster)
      EXPECT_THAT(list, HasSubstr("written on " + peer.name()));
  }

  LocalCluster cluster = tests::found_cluster(3);
};

TEST_F(MovedCluster, ReunitesThroughOneSeed) {
  restart_on("127.0.0.1");
  expect_reunion();
}

TEST_F(MovedCluster, ReunitesOverIpv6Loopback) {
  boost::asio::io_context io;
  if (const auto listening = node::listen_on(io, "[::1]:0"); !listening) {
    GTEST_SKIP() << "this machine has no IPv6 loopback: " << listening.error().message;
  }
  restart_on("[::1]");
  expect_reunion();
}

TEST_F(MovedCluster, ReunitesThroughANameThatOnlyOnePeerHasAndThatResolvesLate) {
  const std::string folder = cluster.folder();
  if (const std::string why = tests::set_private_hosts(folder, ""); !why.empty())
    GTEST_SKIP() << why;
  const std::string port = std::to_string(node::cli::free_loopback_ports(1).value().front());
  move(1, "127.0.0.2:" + port, json::array({"muster.test:" + port}));
  move(2, "127.0.0.3:" + port, json::array());
  move(3, "127.0.0.4:" + port, json::array());
  ASSERT_TRUE(cluster[2].start());
  ASSERT_TRUE(cluster[3].start());
  tests::LocalPeer& a = cluster[1];
  std::filesystem::remove(a.file("output"));
  const auto output = [&] { return node::read_text_file(a.file("output")).value().text; };
  const auto logs = [&](const std::string& text) {
    return tests::poll_until([&] { return tests::count_of(output(), text) > 0; });
  };
  a.launcher = tests::with_private_hosts(folder, {});
  a.start().value();
  ASSERT_TRUE(logs("seed muster.test:" + port + ": ")) << output();

  std::ofstream(folder + "/hosts", std::ios::app)  // Nothing listens on the last address.
      << "127.0.0.2 muster.test\n127.0.0.3 muster.test\n127.0.0.4 muster.test\n"
         "127.0.0.5 muster.test\n";
  expect_reunion();
  EXPECT_TRUE(logs("linked with b at 127.0.0.3:")) << output();
  EXPECT_THAT(output(), Not(HasSubstr("unknown peer")));
}

}  // namespace
