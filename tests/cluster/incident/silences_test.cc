// A silence and an inhibition in a real Alertmanager, which reports neither as resolved.
#include "tests/cluster/incident/alertmanager.h"

namespace {

struct AlertmanagerSilences : tests::WithAlertmanager {
  void set_up_peers() override {
    workspace->with([](auto& api) { api.users().add({.id = "U012AB3CD", .real_name = "Ann"}); });
    ask("POST", "/apply?wait=all&timeout=60s", Json::parse(R"({
        "policies": {"web": {"steps": [{"notify": [{"person": "U012AB3CD"}], "wait": "2s"}]}},
        "services": {"shop": {"policy": "web", "incident": []}}})"));
    const Json grant{{"name", "am"}, {"role", "alerts"}, {"service", "shop"}};
    start(ask("POST", "/api/v1/tokens", grant).at("token"));
  }

  // Alertmanager sends each group again every two seconds.
  void start(const std::string& token) {
    Json config = Json::parse(R"({"receivers": [{"name": "muster"}],
        "route": {"receiver": "muster", "group_by": ["team"], "group_wait": "0s",
                  "group_interval": "2s", "repeat_interval": "1ms"},
        "inhibit_rules": [{"source_matchers": ["alertname=Down"],
                           "target_matchers": ["alertname=Slow"]}]})");
    Json& webhook = config["receivers"][0]["webhook_configs"][0];
    webhook["url"] = "http://" + node::cli::loopback_address(cluster[1].admin_port()) +
                     "/api/v1/alerts/alertmanager";
    webhook["http_config"]["authorization"]["credentials"] = token;
    start_manager(config);
  }

  Json ask(const std::string& method, const std::string& path, const Json& body = {}) {
    return cluster[1].admin().ask(method, path, body).value();
  }

  // Returns the reason for the alert's silence, "loud" without one, or "" unless it fires.
  std::string silence_of(const std::string& name) {
    const Json list = cluster[2].admin().ask("GET", "/api/v1/alerts").value();
    for (const Json& alert : list.at("alerts")) {
      if (!slack::string_at(alert, "title").starts_with(name)) continue;
      const Json& silence = alert.at("silence");
      return silence.is_null() ? "loud" : slack::string_at(silence, "reason");
    }
    return "";
  }

  testing::AssertionResult becomes(const std::string& name, const std::string& silence) {
    if (tests::poll_until([&] { return silence_of(name) == silence; }))
      return testing::AssertionSuccess();
    return testing::AssertionFailure() << ask("GET", "/api/v1/alerts?state=all");
  }

  bool awaits_deliveries(int count) {
    const auto deliveries = [&] {
      return ask("GET", "/status")["counters"].value("alert_deliveries", 0);
    };
    const int wanted = deliveries() + count;
    return tests::poll_until([&] { return deliveries() >= wanted; });
  }

  // Pages must arrive, because an alert of which nobody has heard does not fall silent.
  std::unique_ptr<node::cli::DemoSlack> workspace = node::cli::DemoSlack::open().value();
  tests::LocalCluster cluster = tests::start_listed(workspace->url());
};

TEST_F(AlertmanagerSilences, ASilencedAlertIsStaleUntilItIsReportedAgain) {
  report("Slow");
  ASSERT_TRUE(awaits_deliveries(5));
  EXPECT_EQ(silence_of("Slow"), "loud");
  const Json silence = tell_manager("POST", "/silences", Json::parse(R"({
      "matchers": [{"name": "alertname", "value": "Slow", "isRegex": false}],
      "startsAt": "2020-03-01T14:00:00Z", "endsAt": "2099-01-01T00:00:00Z",
      "createdBy": "ann", "comment": "Under repair"})"));
  ASSERT_TRUE(becomes("Slow", "stale"));
  tell_manager("DELETE", "/silence/" + slack::string_at(silence, "silenceID"), {});
  EXPECT_TRUE(becomes("Slow", "loud"));
}

TEST_F(AlertmanagerSilences, AnInhibitedAlertStaysSilentWhenItsGroupIsResolved) {
  report("Slow");
  ASSERT_TRUE(becomes("Slow", "loud"));
  ASSERT_TRUE(awaits_deliveries(1));
  report("Down");
  ASSERT_TRUE(becomes("Slow", "sender"));
  EXPECT_TRUE(becomes("Down", "loud"));
  // Alertmanager drops the resolution of an inhibited alert.
  report("Slow", true);
  ASSERT_TRUE(awaits_deliveries(2));
  EXPECT_EQ(silence_of("Slow"), "sender");
  report("Down", true);
  EXPECT_TRUE(becomes("Down", ""));
  EXPECT_EQ(silence_of("Slow"), "sender");
}

}  // namespace
