// The address that other peers dial: names with several addresses, IPv6, and wildcards.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <nlohmann/json.hpp>

#include "node/demo/harness/membership.h"
#include "node/os/text_file.h"
#include "tests/cluster/cluster.h"
#include "tests/cluster/seeds/private_hosts.h"
#include "tests/node/net/silent_port.h"
#include "tests/support/places.h"

namespace {

using testing::HasSubstr;
using tests::SilentPort;

TEST(PeerAddress, ASilentAddressDoesNotHideTheOthersOfItsName) {
  tests::LocalCluster cluster = tests::found_cluster(2);
  const std::string folder = cluster.folder();
  const std::string why =
      tests::set_private_hosts(folder, "127.0.0.1 two.test\n127.0.0.2 two.test\n");
  if (!why.empty()) GTEST_SKIP() << why;
  const auto run = [&](std::vector<std::string> words) {
    words.insert(words.begin(), tests::muster_binary());
    return tests::checked_output(tests::with_private_hosts(folder, words));
  };
  tests::LocalPeer& a = cluster[1];
  tests::LocalPeer& b = cluster[2];
  const std::array<SilentPort, 3> silent{SilentPort(a.peers_port()), SilentPort(b.peers_port()),
                                         SilentPort(a.admin_port())};
  const auto at = [](const std::string& host, std::uint16_t port) {
    return host + ":" + std::to_string(port);
  };
  a.merge_settings({{"admin", {{"listen", at("127.0.0.2", a.admin_port())}}},
                    {"peers",
                     {{"listen", at("127.0.0.2", a.peers_port())},
                      {"address", at("two.test", a.peers_port())}}}})
      .value();
  const auto serve = [&](const tests::LocalPeer& peer) {
    return tests::with_private_hosts(folder,
                                     {tests::muster_binary(), "serve", "--config", peer.config()});
  };
  tests::Process first(serve(a));
  ASSERT_TRUE(first.read_until("/readyz returns 200")) << first.output();
  EXPECT_THAT(run({"peers", "list", "--address", at("two.test", a.admin_port()), "--token-file",
                   a.store() / "operator.token"}),
              HasSubstr("two.test"));

  run({"join", node::cli::new_join_token(cluster).value(), "--dir", b.folder(), "--name", "b",
       "--address", at("two.test", b.peers_port()), "--listen", at("127.0.0.2", b.peers_port()),
       "--slack-listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0"});
  const tests::Process second(serve(b));
  EXPECT_TRUE(tests::poll_until([&] { return tests::links_on(a) == 1; }));
}

struct NewPeerAddress : testing::Test {
  std::string init(const std::string& address, int expected) const {
    return tests::run_muster({"init", "--name", "a", "--cluster", "c", "--no-slack", "--dir", dir,
                              "--operator-dir", folder.path() / "keys", "--address", address},
                             expected);
  }
  [[nodiscard]] nlohmann::json config() const {
    return nlohmann::json::parse(node::read_text_file(dir + "/config.json").value().text);
  }

  tests::TemporaryFolder folder;
  std::string dir = folder.path() / "a";
};

TEST_F(NewPeerAddress, AnIpv6AddressGetsAnIpv6Listener) {
  init("[::1]:7100", 0);
  EXPECT_EQ(config()["peers"]["listen"], "[::]:7100");
}

TEST_F(NewPeerAddress, AWildcardIsRefusedAndDoctorFindsAnExistingOne) {
  for (const char* address : {"0.0.0.0:7100", "[::]:7100"})
    EXPECT_THAT(init(address, 2), HasSubstr("no other machine can dial"));
  init("127.0.0.1:7100", 0);
  nlohmann::json edited = config();
  EXPECT_EQ(edited["peers"]["listen"], "0.0.0.0:7100");
  edited["peers"]["address"] = "0.0.0.0:7100";
  node::replace_file(dir + "/config.json", edited.dump()).value();
  EXPECT_THAT(tests::run_muster({"doctor", "--config", dir + "/config.json"}, 1),
              HasSubstr("no other machine can dial"));
}

}  // namespace
