// Real senders of events against real peers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "slack/base/text/ascii.h"
#include "slack/base/text/base64.h"
#include "tests/cluster/cluster.h"
#include "tests/cluster/incident/alertmanager.h"
#include "tests/support/alert_samples.h"

namespace {

struct RealAlertmanager : tests::WithAlertmanager {
  void set_up_peers() override {
    const std::string file = scratch.path() / "key";
    tests::run_muster({"admins", "grant", "am", "--role", "alerts", "--routing-key", "--to", file,
                       "--wait", "all", "--timeout", "60s", "--config", cluster[1].config()});
    key = slack::trim(node::read_text_file(file).value().text);
  }

  std::string url_of(int peer) {
    return "http://" + node::cli::loopback_address(cluster[peer].admin_port());
  }

  // Starts Alertmanager with one receiver, which gets each group again every second.
  void start(nlohmann::json receiver) {
    receiver["name"] = "muster";
    // The global addresses replace the vendors', which are the defaults.
    const nlohmann::json config{
        {"global", {{"pagerduty_url", url_of(1)}, {"opsgenie_api_url", url_of(1)}}},
        {"route", nlohmann::json::parse(R"({"receiver": "muster", "group_by": ["alertname"],
            "group_wait": "0s", "group_interval": "1s", "repeat_interval": "1ms"})")},
        {"receivers", nlohmann::json::array({receiver})}};
    start_manager(config);
  }

  nlohmann::json read(int peer, const std::string& path) {
    return cluster[peer].admin().ask("GET", path).value();
  }

  // The receiver must name peers 1 and 2. Peer 3 learns everything from them.
  void expect_one_incident(const nlohmann::json& receiver) {
    ASSERT_NO_FATAL_FAILURE(start(receiver));
    report("DiskFull", false);
    ASSERT_TRUE(tests::poll_until([&] {
      return read(1, "/status")["counters"]["alert_deliveries"] >= 3 &&
             read(2, "/status")["counters"]["alert_deliveries"] >= 3;
    })) << read(1, "/status")["refused_alerts"];
    report("DiskFull", true);
    nlohmann::json incidents;
    std::string timeline;
    ASSERT_TRUE(tests::poll_until([&] {
      incidents = read(3, "/api/v1/incidents")["incidents"];
      if (incidents.size() != 1) return false;
      timeline = read(3, "/api/v1/incidents/" + incidents[0].value("id", "") + "/timeline").dump();
      return tests::count_of(timeline, "as resolved") == tests::count_of(timeline, "as firing") &&
             tests::count_of(timeline, "as firing") > 0;
    })) << incidents
        << timeline;
    EXPECT_THAT(incidents[0].value("title", ""), testing::HasSubstr("DiskFull"));
    EXPECT_EQ(incidents[0]["severity"]["name"], "1");
    EXPECT_THAT(timeline, testing::AllOf(testing::HasSubstr("Only 1% is free"),
                                         testing::HasSubstr("team=db")));
    ASSERT_EQ(tests::settle(cluster), "");
    for (int peer = 1; peer <= 3; ++peer) {
      EXPECT_EQ(read(peer, "/api/v1/incidents")["incidents"].size(), 1U);
      EXPECT_THAT(read(peer, "/status")["refused_alerts"], testing::IsEmpty());
    }
  }

  tests::LocalCluster cluster = tests::start_listed();
  std::string key;
};

TEST_F(RealAlertmanager, AsPagerDutyTriggersRepeatsAndResolvesThroughTwoPeers) {
  EXPECT_EQ(key.size(), 32U);
  expect_one_incident({{"pagerduty_configs",
                        {{{"url", url_of(1) + "/v2/enqueue"}, {"routing_key", key}},
                         {{"url", url_of(2) + "/v2/enqueue"}, {"routing_key", key}}}}});
}

TEST_F(RealAlertmanager, AsOpsgenieCreatesRepeatsAndClosesThroughTwoPeers) {
  expect_one_incident(
      {{"opsgenie_configs",
        {{{"api_url", url_of(1)}, {"api_key", key}}, {{"api_url", url_of(2)}, {"api_key", key}}}}});
}

TEST_F(RealAlertmanager, ItsWatchdogFeedsAHeartbeatUntilItEnds) {
  const auto file = nlohmann::json::parse(
      R"({"heartbeats": {"watchdog": {"every": "1s", "grace": "3s", "title": "No Watchdog"}}})");
  const nlohmann::json webhook{
      {"url", url_of(1) + "/api/v1/alerts/heartbeats/watchdog"},
      {"http_config", {{"basic_auth", {{"username", "am"}, {"password", key}}}}}};
  ASSERT_NO_FATAL_FAILURE(start({{"webhook_configs", nlohmann::json::array({webhook})}}));
  ASSERT_TRUE(cluster[1].admin().ask("POST", "/apply?wait=all&timeout=60s", file));
  report("Watchdog", false);
  const auto state = [&] { return read(2, "/api/v1/heartbeats")["heartbeats"][0]["state"]; };
  ASSERT_TRUE(tests::poll_until([&] { return state() == "ok"; }));
  report("Watchdog", true);
  ASSERT_TRUE(tests::poll_until([&] {
    return state() == "missing" && read(2, "/api/v1/incidents").dump().contains("No Watchdog");
  }));
}

TEST(SendersToken, ReachesNoFileOfAPeerThatLogsAtDebugLevel) {
  const auto peers =
      tests::create_cluster({.peers = 1, .settings = {{"log", {{"level", "debug"}}}}});
  ASSERT_TRUE(peers[1].start());
  const nlohmann::json grant{{"name", "am"}, {"role", "alerts"}, {"routing_key", true}};
  const std::string key = peers[1].admin().ask("POST", "/api/v1/tokens", grant).value()["token"];
  const std::string basic = slack::to_base64("am:" + key);
  const std::string generic = tests::alert_sample("generic");
  const std::string event =
      tests::changed_sample("pagerduty", nlohmann::json{{"routing_key", key}}.dump()).dump();
  const std::pair<node::HttpCall, int> calls[] = {
      {{"POST", "/api/v1/alerts/generic?token=" + key, {}, generic}, 200},
      {{"POST", "/api/v1/alerts/generic", {{"Authorization", "Basic " + basic}}, generic}, 200},
      {{"POST", "/v2/enqueue", {}, event}, 202},
      {{"POST", "/v2/enqueue", {}, event.substr(0, event.size() - 2)}, 400},
      {{"POST", "/v2/alerts?apiKey=" + key, {}, "{}"}, 400},
      {{"POST", "/api/v1/alerts/unknown?token=" + key, {}, generic}, 404},
      {{"POST", "/api/v1/alerts/generic&token=" + key, {}, generic}, 401},
      {{"POST", "/api/v1/alerts/generic/" + key, {}, generic}, 401},
      {{"POST", "/api/v1/alerts/generic/?token=" + key, {}, generic}, 200},
      {{"POST", "/v2/enqueue/", {}, event}, 202},
      {{"GET", "/api/v1/alerts/heartbeats/unknown?token=" + key, {}, ""}, 404},
      {{"POST", "/api/v1/alert/generic?token=" + key, {}, generic}, 401},
      {{"POST", "/api/v1/alerts/generic?token=" + key, {}, std::string(2 << 20, ' ')}, 413}};
  for (const auto& [call, status] : calls) {
    node::HttpClient client("127.0.0.1", peers[1].admin_port(), tests::kClusterPatience);
    EXPECT_EQ(client.call(call).value().status, status) << call.target;
  }
  EXPECT_EQ(peers[1].send(calls[0].first).value().status, 404) << "on Slack's listener";
  EXPECT_THAT(peers[1].status_text().value(), testing::Not(testing::HasSubstr(key)));
  ASSERT_TRUE(peers[1].stop());
  EXPECT_THAT(node::read_text_file(peers[1].file("log")).value().text,
              testing::HasSubstr("POST /api/v1/alerts/generic"));
  tests::Process grep({"/bin/grep", "-raF", "-e", key, "-e", basic, peers.folder()});
  EXPECT_EQ(grep.finish(), 1) << grep.output();
}

}  // namespace
