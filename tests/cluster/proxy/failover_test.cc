// Every shipped proxy file hides the loss of a peer from Slack and from senders that never retry.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <csignal>
#include <future>

#include "tests/cluster/cluster.h"
#include "tests/cluster/proxy/shipped_proxy.h"

namespace {

class BehindProxy : public testing::Test {
 protected:
  void start_proxy(const std::string& file, int peer_count = 3) {
    const auto setup = nlohmann::json::parse(R"({"services": {"shop": {"policy": "shop"}},
        "policies": {"shop": {"steps": [{"notify": [{"person": "UANN"}]}]}}})");
    tests::await_convergence(cluster);
    cluster[1].admin().ask("POST", "/apply", setup).value();
    token = nlohmann::json::parse(
        tests::checked_output({tests::muster_binary(), "admins", "grant", "monitor", "--service",
                               "shop", "--json", "--config", cluster[1].config()}))["token"];
    tests::await_convergence(cluster);
    std::vector<tests::ProxiedPeer> peers;
    for (int peer = 1; peer <= peer_count; ++peer) {
      peers.push_back({node::cli::loopback_address(cluster[peer].slack_port()),
                       cluster[peer].admin().address()});
    }
    proxy = std::make_unique<tests::ShippedProxy>(file, peers);
  }

  [[nodiscard]] node::HttpAnswer post(const std::string& path, const nlohmann::json& body) const {
    return proxy->to_console({"POST", path + "?token=" + token, {}, body.dump()});
  }

  // Adds a task and raises an alert, both with a new name. The alert is reported once for each
  // peer, so that a proxy that takes turns meets the faulty one.
  void send_both() {
    const std::string name = "item-" + std::to_string(sent.size());
    sent.insert(name);
    std::array<std::future<node::HttpAnswer>, tests::kThreePeers.size()> reports;
    for (auto& report : reports) {
      report = std::async(std::launch::async, [&] {
        return post("/api/v1/alerts/generic", {{"title", name}, {"severity", "info"}});
      });
    }
    const node::cli::SlashCommand command{.team_id = "T1",
                                          .channel_id = "C1",
                                          .text = "add " + name,
                                          .trigger_id = node::cli::fresh_trigger_id()};
    const node::HttpAnswer reply =
        proxy->to_slack(node::cli::signed_call(command, tests::kSigningSecret));
    EXPECT_EQ(reply.status, 200) << name << ": " << reply.body;
    for (auto& report : reports) EXPECT_EQ(report.get().status, 200) << name;
  }

  // Begins before the health checks can have noticed a change, and ends after they have. The pauses
  // only spread the requests over that time: each must succeed, whenever it is sent.
  void send_for_a_while() {
    for (int i = 0; i < 6 && !HasFailure(); ++i) {
      send_both();
      std::this_thread::sleep_for(kPause * i / 2);
    }
  }

  void expect_each_stored_once() {
    tests::await_convergence(cluster);
    const auto names = [&](const std::string& path, const char* list, const char* key) {
      const nlohmann::json body = cluster[1].admin().ask("GET", path).value();
      std::multiset<std::string> found;
      for (const nlohmann::json& one : body.at(list)) found.insert(one.value(key, ""));
      return found;
    };
    EXPECT_EQ(names("/api/v1/incidents/T1/C1", "tasks", "text"), sent);
    EXPECT_EQ(names("/api/v1/alerts?service=shop&limit=200", "alerts", "title"), sent);
  }

  static constexpr std::chrono::milliseconds kPause{300};
  std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  tests::LocalCluster cluster = tests::start_invited({.slack_api_url = slack->url()});
  std::unique_ptr<tests::ShippedProxy> proxy;
  std::string token;
  std::multiset<std::string> sent;
};

struct BehindEachProxy : BehindProxy, testing::WithParamInterface<std::string> {
  void SetUp() override { start_proxy(GetParam()); }
};

TEST_P(BehindEachProxy, NoRequestFailsWhileEachPeerIsKilledFrozenAndRestarted) {
  for (const int peer : tests::kThreePeers) {
    send_both();
    cluster[peer].kill();
    send_for_a_while();
    ASSERT_FALSE(HasFailure()) << "killed " << peer << '\n' << proxy->log();
    cluster[peer].start().value();
    tests::await_convergence(cluster);
    send_for_a_while();

    cluster[peer].signal(SIGSTOP);
    send_for_a_while();
    cluster[peer].signal(SIGCONT);
    ASSERT_FALSE(HasFailure()) << "frozen " << peer << '\n' << proxy->log();
    send_for_a_while();

    auto stopped = std::async(std::launch::async, [&] { return cluster[peer].stop(); });
    while (stopped.wait_for(kPause) != std::future_status::ready) send_both();
    EXPECT_TRUE(stopped.get());
    cluster[peer].start().value();
    send_both();
    tests::await_convergence(cluster);
    ASSERT_FALSE(HasFailure()) << "restarted " << peer << '\n' << proxy->log();
  }
  expect_each_stored_once();
}

TEST_P(BehindEachProxy, AnAliasThatLooksLikeAPathCanBeClosed) {
  for (const auto& [alias, encoded] : {std::pair("C:\\ is full", "C:%5C%20is%20full"),
                                       {"./backup.sh failed", ".%2Fbackup.sh%20failed"}}) {
    EXPECT_EQ(post("/v2/alerts", {{"message", alias}, {"alias", alias}}).status, 202);
    tests::await_convergence(cluster);
    const std::string path = std::string("/v2/alerts/") + encoded + "/close?identifierType=alias";
    EXPECT_EQ(proxy->to_console({"POST", path + "&token=" + token, {}, "{}"}).status, 202) << alias;
  }
  tests::await_convergence(cluster);
  EXPECT_EQ(cluster[1].admin().ask("GET", "/api/v1/alerts?service=shop").value()["alerts"].size(),
            0U);
  for (const char* path : {"/healthz", "/v2/alerts/..%2F../healthz", "/v2/alerts/..%5C../healthz"})
    EXPECT_EQ(proxy->to_console({"GET", path}).status / 100, 4) << path;
}

TEST_P(BehindEachProxy, AnOutageIsAnErrorAndLeavesNoTokenInTheLog) {
  for (const int peer : tests::kThreePeers) cluster[peer].kill();
  const node::HttpCall call{
      "POST", "/api/v1/alerts/generic?token=" + token, {{"X-Routing-Key", token}}, "{}"};
  EXPECT_EQ(proxy->to_console(call).status / 100, 5);
  ASSERT_TRUE(tests::poll_until([&] { return proxy->log().contains("/alerts/generic"); }));
  EXPECT_THAT(proxy->log(), testing::Not(testing::HasSubstr(token)));
}

INSTANTIATE_TEST_SUITE_P(Shipped, BehindEachProxy,
                         testing::Values("Caddyfile", "haproxy.cfg", "compose-haproxy.cfg"),
                         [](const auto& file) {
                           return file.param.substr(0, file.param.find_first_of(".-"));
                         });

// Caddy 2.6 refuses {args[0]}, and later releases have deprecated {args.0}.
TEST(ShippedCaddyfile, HasNoSnippetArguments) {
  EXPECT_THAT(tests::shipped_proxy_file("Caddyfile"), testing::Not(testing::HasSubstr("{args")));
}

TEST_F(BehindProxy, CaddyHoldsRequestsWhileItsOnlyPeerRestarts) {
  start_proxy("Caddyfile", 1);
  cluster[1].kill();
  ASSERT_TRUE(tests::poll_until([&] { return proxy->log().contains("refused"); }));
  auto requests = std::async(std::launch::async, [&] { send_both(); });
  EXPECT_EQ(requests.wait_for(kPause), std::future_status::timeout);
  cluster[1].start().value();
  requests.get();
  expect_each_stored_once();
}

}  // namespace
