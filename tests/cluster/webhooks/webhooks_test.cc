// Real peers that deliver to a receiver built on the standardwebhooks package.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <mutex>
#include <set>

#include "node/os/text_file.h"
#include "tests/cluster/cluster.h"
#include "tests/support/loopback_server.h"
#include "tests/support/npm_packages.h"
#include "tests/support/places.h"

namespace {

struct WebhookPeers : testing::Test {
  static constexpr const char* kSecret = "whsec_YSBzZWNyZXQgdGhhdCBpcyBvbmx5IGZvciB0ZXN0cyE=";
  static constexpr const char* kPrevious = "whsec_dGhlIG9sZCBzZWNyZXQsIGZvciB0ZXN0cw==";

  // Adds the endpoint to the running peers. Peer `odd` gets `odd_url` instead of `url`.
  void configure(const std::string& url, int odd = 0, const std::string& odd_url = {}) {
    for (int peer = 1; peer <= 3; ++peer) {
      const std::filesystem::path& folder = cluster[peer].folder();
      node::replace_file(folder / "hook-secret", kSecret).value();
      node::replace_file(folder / "hook-previous", kPrevious).value();
      nlohmann::json config;
      config["webhooks"] = {{{"name", "tickets"},
                             {"url", peer == odd ? odd_url : url},
                             {"secret_file", "hook-secret"},
                             {"previous_secret_file", "hook-previous"},
                             {"events", {"followup.*"}},
                             {"include_private", true}}};
      cluster[peer].merge_settings(config).value();
    }
    for (int peer = 1; peer <= 3; ++peer) {
      ASSERT_TRUE(tests::poll_until(
          [&] { return cluster[peer].status_text().value().contains("webhook:tickets"); }));
    }
    ASSERT_EQ(tests::settle(cluster), "");
  }

  // Waits until a peer has counted a failed request, and returns that peer.
  int failing_peer() {
    int found = 0;
    EXPECT_TRUE(tests::poll_until([&] {
      found = found % 3 + 1;
      return counter(found, "webhook_attempts_failed") > 0;
    }));
    return found;
  }

  long counter(int peer, const std::string& name) {
    const std::string metrics = cluster[peer].admin().call("GET", "/metrics").value().body;
    const std::string label = "\nmuster_" + name + "_total ";
    return std::stol(metrics.substr(metrics.find(label) + label.size()));
  }

  tests::LocalCluster cluster = tests::start_listed();
  tests::TemporaryFolder switches;
};

TEST_F(WebhookPeers, SignPerTheStandardAndKeepTheIdWhenTheSenderIsKilled) {
  const auto home = tests::npm_packages();
  std::ofstream(switches.path() / "down").put('x');
  tests::Process receiver({"/usr/bin/env", "node",
                           tests::source_dir() + "/tests/cluster/webhooks/receiver.mjs", home,
                           switches.path(), kSecret, kPrevious});
  ASSERT_TRUE(receiver.read_until(" is open")) << receiver.output();
  const int port = std::stoi(receiver.output().substr(receiver.output().find("port ") + 5));
  ASSERT_NO_FATAL_FAILURE(configure("http://127.0.0.1:" + std::to_string(port) + "/in/?key=hush"));

  for (const char* text : {"declare Checkout is down", "add Grüße \"an\" 😀", "resolve"}) {
    tests::send_to(cluster[1], {.text = text});
  }
  const std::string event = " /in/?key=hush followup.created Grüße \"an\" 😀 msg_";
  ASSERT_TRUE(receiver.read_until("refused" + event)) << receiver.output();
  const int sender = failing_peer();
  const int other = sender % 3 + 1;
  // A peer counts a failure before it stores its status.
  std::string doctor;
  EXPECT_TRUE(tests::poll_until([&] {
    tests::Process process(
        {tests::muster_binary(), "doctor", "--json", "--config", cluster[other].config()});
    const int code = process.finish();
    doctor = process.output();
    return code == 1 && doctor.contains("failing-webhook");
  }));
  EXPECT_THAT(doctor,
              testing::AllOf(testing::HasSubstr("failing-webhook"), testing::HasSubstr("HTTP 500"),
                             testing::Not(testing::HasSubstr("hush"))));

  cluster[sender].kill();
  std::filesystem::remove(switches.path() / "down");
  const std::string id = receiver.output().substr(receiver.output().find("msg_") + 4, 32);
  EXPECT_TRUE(receiver.read_until("verified" + event + id)) << receiver.output();
  EXPECT_TRUE(tests::poll_until([&] {
    const auto listed =
        cluster[other].admin().ask("GET", "/api/v1/webhooks").value()["webhooks"][0];
    return listed["waiting"] == 0 && listed["last_success_at"].is_string();
  }));
  EXPECT_THAT(receiver.output(), testing::Not(testing::HasSubstr("forged")));
}

TEST_F(WebhookPeers, EveryEventArrivesOnceWhenOnePeerCannotReachTheEndpoint) {
  std::mutex mutex;
  std::multiset<std::string> ids;
  const tests::LoopbackServer receiver([&](int socket, int) {
    const std::string request = tests::read_until(socket, "}}}");
    {
      const std::lock_guard lock(mutex);
      ids.insert(request.substr(request.find("msg_"), 36));
    }
    tests::write_all(socket, "HTTP/1.1 204 OK\r\nConnection: close\r\n\r\n");
  });
  const tests::LoopbackServer firewall([](int, int) {});  // Closes every connection.
  const auto url_of = [](const tests::LoopbackServer& server) {
    return "http://127.0.0.1:" + std::to_string(server.port()) + "/";
  };
  const auto delivered = [&] {
    long sum = 0;
    for (int peer = 1; peer <= 3; ++peer) sum += counter(peer, "webhooks_delivered");
    return sum;
  };
  ASSERT_NO_FATAL_FAILURE(configure(url_of(receiver)));
  for (const char* text : {"declare Checkout is down", "add first", "resolve"}) {
    tests::send_to(cluster[1], {.text = text});
  }
  ASSERT_TRUE(tests::poll_until([&] { return delivered() == 1; })) << tests::logs_of(cluster);
  int owner = 1;
  while (counter(owner, "webhooks_delivered") == 0) ++owner;

  ASSERT_NO_FATAL_FAILURE(configure(url_of(receiver), owner, url_of(firewall)));
  ASSERT_TRUE(tests::poll_until([&] {
    const auto listed = cluster[owner].admin().ask("GET", "/api/v1/webhooks").value();
    return listed["webhooks"][0]["host"] == "127.0.0.1:" + std::to_string(firewall.port());
  }));
  for (int i = 0; i < 9; ++i)
    tests::send_to(cluster[1 + i % 3], {.text = "add task " + std::to_string(i)});
  ASSERT_TRUE(tests::poll_until([&] { return delivered() == 10; })) << tests::logs_of(cluster);
  ASSERT_EQ(tests::settle(cluster), "");
  EXPECT_GT(counter(owner, "webhook_attempts_failed"), 0);
  EXPECT_EQ(counter(owner, "webhooks_delivered"), 1);
  const std::lock_guard lock(mutex);
  EXPECT_EQ(ids.size(), 10U);
  EXPECT_EQ(std::set(ids.begin(), ids.end()).size(), 10U);
}

}  // namespace
