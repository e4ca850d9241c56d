// A cluster of the released binary, and the steps that several upgrade tests share.
#pragma once

#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include "node/demo/harness/event_sender.h"
#include "node/net/host_port.h"
#include "node/os/clock.h"
#include "tests/cluster/cluster.h"
#include "tests/cluster/persona/driver.h"
#include "tests/upgrade/direct.h"
#include "tests/upgrade/release.h"

namespace tests {

inline constexpr int kDrainMs = 500;  // Long enough for commands to reach a draining peer.

struct Upgrade : testing::Test {
  // Release 0.1.0 does not accept the OAuth settings.
  void start_upgraded(int peer) {
    cluster[peer].binary = muster_binary();
    add_oauth_settings(cluster[peer]);
    cluster[peer].start().value();
  }

  // Restarts a running peer with the current binary, and waits until all peers agree.
  void upgrade(int peer) {
    ASSERT_TRUE(cluster[peer].stop()) << logs_of(cluster);
    start_upgraded(peer);
    await_convergence(cluster);
  }

  // Upgrades the three peers, and calls `check` for each as soon as it runs the current binary.
  void upgrade_cluster(
      UpgradeRoute route, const std::function<void(int peer)>& check = [](int) {}) {
    if (route != UpgradeRoute::kRolling) {
      await_convergence(cluster);
      stop_and_carry_data(cluster, route);
      for (const int peer : kThreePeers) start_upgraded(peer);
      await_convergence(cluster);
    }
    for (const int peer : kThreePeers) {
      SCOPED_TRACE("upgraded peer " + std::to_string(peer));
      if (route == UpgradeRoute::kRolling) upgrade(peer);
      check(peer);
    }
  }

  nlohmann::json api(int peer, const std::string& method, const std::string& path,
                     const nlohmann::json& body = {}) const {
    return cluster[peer].admin().ask(method, "/api/v1" + path, body).value();
  }

  // A release may add keys to an object, but no element to a list.
  static void expect_only_new_keys(const nlohmann::json& before, const nlohmann::json& after) {
    for (const nlohmann::json& change : nlohmann::json::diff(before, after)) {
      const nlohmann::json::json_pointer path(change.at("path"));
      EXPECT_TRUE(change.at("op") == "add" && before.at(path.parent_pointer()).is_object())
          << change;
    }
  }

  // Posts a message and pins it. Only `peer` gets the events.
  void pin_message(int peer, const std::string& channel, const std::string& text) {
    std::vector<slack::fake::OutgoingEvent> events;
    slack->with([&](auto& api) {
      const auto now = node::read_clock().wall;
      api.people().pin(now, channel, "UBOB", api.people().say(now, channel, "UBOB", text));
      events = api.events().take();
    });
    for (const auto& event : events) {
      std::ignore = deliver_to(cluster[peer], node::cli::signed_body(event.body, kSigningSecret));
    }
  }

  node::HttpAnswer call(int peer, const node::HttpCall& request) const {
    const auto address = node::parse_host_port(cluster[peer].admin().address()).value();
    return node::HttpClient(address.host, address.port, Process::kPatience).call(request).value();
  }

  // The fake Slack answers any Web API call with status 200, so it can stand for a receiver.
  void add_webhook(int peer) {
    const std::string secret = cluster[peer].file("hook-secret");
    node::replace_file(secret, "whsec_YSBzZWNyZXQgdGhhdCBpcyBvbmx5IGZvciB0ZXN0cyE=").value();
    const nlohmann::json webhook = {{"name", "all"},
                                    {"url", slack->url() + "hook"},
                                    {"secret_file", secret},
                                    {"events", {"incident.declared"}}};
    cluster[peer].merge_settings({{"webhooks", {webhook}}}).value();
  }

  // Returns a new token for the role, which peer 1 grants.
  std::string grant(const std::string& role) const {
    const std::string granted =
        checked_output({cluster[1].binary, "admins", "grant", role, "--role", role, "--json",
                        "--config", cluster[1].config()});
    await_convergence(cluster);  // Every peer then accepts the token.
    return nlohmann::json::parse(granted)["token"];
  }

  // Signs in on peer 1, and returns the headers that the browser then sends.
  node::HttpHeaders sign_in(const std::string& token) const {
    const auto session = call(1, {"POST",
                                  "/api/v1/session",
                                  {{"X-Muster-CSRF", "1"}},
                                  nlohmann::json{{"token", token}}.dump()});
    const std::string set_cookie(session.header("set-cookie"));
    return {{"Cookie", set_cookie.substr(0, set_cookie.find(';'))}, {"X-Muster-CSRF", "1"}};
  }

  static node::HttpCall firing_alert(const std::string& token) {
    return {"POST",
            "/api/v1/alerts/alertmanager",
            {{"Authorization", "Bearer " + token}},
            R"({"groupKey": "g", "status": "firing", "commonLabels": {"alertname": "DiskFull"},
          "alerts": [{"status": "firing", "labels": {"alertname": "DiskFull"},
                      "startsAt": "2026-01-01T00:00:00Z", "fingerprint": "1f"}]})"};
  }

  std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  LocalCluster cluster = start_invited({.binary = released_binary(),
                                        .slack_api_url = slack->url(),
                                        .settings = {{"drain_ms", kDrainMs}}},
                                       released_number() == 1 ? OAuth::kOff : OAuth::kOn);
};

// For a test that takes each UpgradeRoute.
struct UpgradeByRoute : Upgrade, testing::WithParamInterface<UpgradeRoute> {};

}  // namespace tests
