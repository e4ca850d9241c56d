// Real peers that all restart on new addresses, and find each other through peers.seeds.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <fstream>
#include <nlohmann/json.hpp>

#include "node/demo/harness/loopback_port.h"
#include "node/net/tcp.h"
#include "tests/cluster/roster_cluster.h"
#include "tests/support/places.h"

namespace {

using nlohmann::json;
using testing::HasSubstr;
using testing::Not;
using tests::RosterCluster;

class MovedCluster : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(cluster.serve("a"));
    for (const char* name : {"b", "c"}) {
      const tests::CommandResult joined = cluster.join(name, cluster.invite());
      ASSERT_EQ(joined.code, 0) << joined.output;
      ASSERT_TRUE(cluster.serve(name));
    }
    ASSERT_TRUE(all_linked());
    ASSERT_TRUE(RosterCluster::eventually([&] { return all_active(); }));
    for (const std::string& name : names) cluster.kill(name);
  }

  bool all_active() {
    const json roster = cluster.peers("a");
    return roster.dump().find("joining") == std::string::npos && cluster.settle(names);
  }

  bool all_linked() {
    return RosterCluster::eventually([&] {
      return std::ranges::all_of(names,
                                 [&](const auto& name) { return cluster.linked(name) == 2; });
    });
  }

  void move(const std::string& name, const std::string& address, const json& seeds) {
    cluster.configure(name, "/peers/listen", address);
    cluster.configure(name, "/peers/address", address);
    cluster.configure(name, "/peers/seeds", seeds);
  }

  // Moves all peers to new ports of `host`. The only seed is the new address of "b".
  void restart_on(const std::string& host) {
    const auto ports = node::cli::free_loopback_ports(names.size()).value();
    const auto address = [&](std::size_t i) { return host + ":" + std::to_string(ports[i]); };
    for (std::size_t i = 0; i < names.size(); ++i) {
      move(names[i], address(i), json::array({address(1)}));
      ASSERT_TRUE(cluster.serve(names[i]));
    }
  }

  void expect_reunion() {
    for (const std::string& name : names) cluster.say(name, "add written on " + name);
    ASSERT_TRUE(all_linked());
    ASSERT_TRUE(cluster.settle(names));
    const std::string list = cluster.say("c", "list");
    for (const std::string& name : names) EXPECT_THAT(list, HasSubstr("written on " + name));
  }

  const std::vector<std::string> names{"a", "b", "c"};
  RosterCluster cluster;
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

// Runs `command` in a mount namespace where names come only from the file `hosts` in `folder`.
std::vector<std::string> with_private_hosts(const std::string& folder,
                                            const std::vector<std::string>& command) {
  const std::string script =
      "mount --bind \"$0/hosts\" /etc/hosts && "
      "mount --bind \"$0/nsswitch.conf\" /etc/nsswitch.conf && RESOLV_MULTI=on exec \"$@\"";
  std::vector<std::string> words{
      "/usr/bin/env", "unshare", "--map-root-user", "--mount", "sh", "-c", script, folder};
  words.insert(words.end(), command.begin(), command.end());
  return words;
}

TEST_F(MovedCluster, ReunitesThroughANameThatOnlyOnePeerHasAndThatResolvesLate) {
  const std::string folder = cluster.dir("operator");
  std::ofstream(folder + "/hosts") << "127.0.0.1 localhost\n";
  std::ofstream(folder + "/nsswitch.conf") << "hosts: files\n";
  if (tests::Process probe(with_private_hosts(folder, {"true"})); probe.finish() != 0) {
    GTEST_SKIP() << "cannot give a process its own /etc/hosts: " << probe.output();
  }
  const std::string port = std::to_string(node::cli::free_loopback_ports(1).value().front());
  move("a", "127.0.0.2:" + port, json::array({"muster.test:" + port}));
  move("b", "127.0.0.3:" + port, json::array());
  move("c", "127.0.0.4:" + port, json::array());
  ASSERT_TRUE(cluster.serve("b"));
  ASSERT_TRUE(cluster.serve("c"));
  tests::Process a(with_private_hosts(
      folder, {tests::muster_binary(), "serve", "--config", cluster.dir("a") + "/config.json"}));
  ASSERT_TRUE(a.read_until("seed muster.test:" + port + ": ")) << a.output();

  std::ofstream(folder + "/hosts", std::ios::app)  // Nothing listens on the last address.
      << "127.0.0.2 muster.test\n127.0.0.3 muster.test\n127.0.0.4 muster.test\n"
         "127.0.0.5 muster.test\n";
  expect_reunion();
  EXPECT_TRUE(a.read_until("linked with b at 127.0.0.3:")) << a.output();
  EXPECT_THAT(a.output(), Not(HasSubstr("unknown peer")));
}

}  // namespace
