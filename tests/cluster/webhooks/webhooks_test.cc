// Real peers that deliver to a receiver built on the standardwebhooks package.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "node/os/text_file.h"
#include "tests/cluster/cluster.h"
#include "tests/support/deployment.h"
#include "tests/support/places.h"

namespace {

struct WebhookPeers : testing::Test {
  static constexpr const char* kSecret = "whsec_YSBzZWNyZXQgdGhhdCBpcyBvbmx5IGZvciB0ZXN0cyE=";
  static constexpr const char* kPrevious = "whsec_dGhlIG9sZCBzZWNyZXQsIGZvciB0ZXN0cw==";

  // Adds the endpoint to the running peers.
  void configure(const std::string& url) {
    for (int peer = 1; peer <= 3; ++peer) {
      const std::filesystem::path folder = cluster.peers().folder_of(peer);
      node::write_new_file(folder / "hook-secret", kSecret).value();
      node::write_new_file(folder / "hook-previous", kPrevious).value();
      auto config =
          nlohmann::json::parse(node::read_text_file(folder / "config.json").value().text);
      config["webhooks"] = {{{"name", "tickets"},
                             {"url", url},
                             {"secret_file", "hook-secret"},
                             {"previous_secret_file", "hook-previous"},
                             {"events", {"followup.*"}},
                             {"include_private", true}}};
      node::write_new_file(folder / "next.json", config.dump()).value();
      std::filesystem::rename(folder / "next.json", folder / "config.json");
    }
    for (int peer = 1; peer <= 3; ++peer) {
      ASSERT_TRUE(tests::poll_until([&] {
        return cluster.peers().status_text(peer).value().find("webhook:tickets") !=
               std::string::npos;
      }));
    }
    ASSERT_EQ(cluster.settle(), "");
  }

  // Waits until a peer has counted a failed request, and returns that peer.
  int failing_peer() {
    int found = 0;
    EXPECT_TRUE(tests::poll_until([&] {
      found = found % 3 + 1;
      const std::string metrics = cluster.peers().admin(found).call("GET", "/metrics").value().body;
      return metrics.find("\nmuster_webhook_attempts_failed_total 0") == std::string::npos;
    }));
    return found;
  }

  tests::Cluster cluster;
  tests::TemporaryFolder switches;
};

TEST_F(WebhookPeers, SignAsTheStandardSaysAndKeepTheIdWhenTheSenderIsKilled) {
  const auto home =
      std::filesystem::path(tests::muster_binary()).parent_path() / "standardwebhooks";
  tests::Process install(
      {tests::source_dir() + "/tests/support/npm_install.sh", home, "standardwebhooks@1.4.2"});
  if (install.finish(std::chrono::minutes(10)) != 0) {
    GTEST_SKIP() << "npm cannot install standardwebhooks: " << install.output();
  }
  ASSERT_EQ(cluster.problem(), "");
  std::ofstream(switches.path() / "down").put('x');
  tests::Process receiver({"/usr/bin/env", "node",
                           tests::source_dir() + "/tests/cluster/webhooks/receiver.mjs", home,
                           switches.path(), kSecret, kPrevious});
  ASSERT_TRUE(receiver.read_until(" is open")) << receiver.output();
  const int port = std::stoi(receiver.output().substr(receiver.output().find("port ") + 5));
  ASSERT_NO_FATAL_FAILURE(configure("http://127.0.0.1:" + std::to_string(port) + "/in/?key=hush"));

  for (const char* text : {"declare Checkout is down", "add Grüße \"an\" 😀", "resolve"}) {
    cluster.send(1, {.text = text});
  }
  const std::string event = " /in/?key=hush followup.created Grüße \"an\" 😀 msg_";
  ASSERT_TRUE(receiver.read_until("refused" + event)) << receiver.output();
  const int sender = failing_peer();
  const int other = sender % 3 + 1;
  ASSERT_EQ(cluster.settle(), "");
  const std::string doctor = tests::run_muster(
      {"doctor", "--json", "--config", cluster.peers().folder_of(other) / "config.json"}, 1);
  EXPECT_THAT(doctor,
              testing::AllOf(testing::HasSubstr("failing-webhook"), testing::HasSubstr("HTTP 500"),
                             testing::Not(testing::HasSubstr("hush"))));

  cluster.peers().kill(sender);
  std::filesystem::remove(switches.path() / "down");
  const std::string id = receiver.output().substr(receiver.output().find("msg_") + 4, 32);
  EXPECT_TRUE(receiver.read_until("verified" + event + id)) << receiver.output();
  EXPECT_TRUE(tests::poll_until([&] {
    const auto listed =
        cluster.peers().admin(other).ask("GET", "/api/v1/webhooks").value()["webhooks"][0];
    return listed["waiting"] == 0 && listed["last_success_at"].is_string();
  }));
  EXPECT_THAT(receiver.output(), testing::Not(testing::HasSubstr("forged")));
}

}  // namespace
