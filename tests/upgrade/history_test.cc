// Alert histories, silences, former names and the cluster's providers survive an upgrade.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

#include "tests/support/webhook_phone.h"
#include "tests/upgrade/fixture.h"

namespace tests {
namespace {

using nlohmann::json;

constexpr const char* kFileBeforeRenames = R"({
  "people": {"ann": {"name": "Ann Lee", "contacts": [{"webhook": true}]}},
  "policies": {"ops": {"steps": [{"notify": [{"person": "ann"}], "wait": "1h"}]}},
  "services": {"shop": {"policy": "ops"}},
  "alerts": {"rules": [{"match": {"alertname": "unwanted"}, "notify": false},
                       {"service": {"label": "team"}}]}})";

constexpr const char* kFileWithRenames = R"({
  "policies": {"payments": {"renamed_from": "ops"}},
  "services": {"checkout": {"renamed_from": "shop"}}})";

struct UpgradeHistories : UpgradeByRoute {
  void SetUp() override {
    if (released_number() < 5) GTEST_SKIP() << "this release stores none of them";
    await_convergence(cluster);
    const std::string secret = cluster[1].file("page-secret");
    node::replace_file(secret, "whsec_YSBzZWNyZXQgdGhhdCBpcyBvbmx5IGZvciB0ZXN0cyE=").value();
    checked_output({cluster[1].binary, "providers", "set", "webhook", "url=" + phone.url(),
                    "secret_file=" + secret, "--config", cluster[1].config()});
    cluster[1].admin().ask("POST", "/apply", json::parse(kFileBeforeRenames)).value();
    api(1, "POST", "/maintenance", {{"match", {{"alertname", "held"}}}, {"duration", "1h"}});
    for (const char* title : {"held", "unwanted"}) report(1, title);
    for (const auto& [title, text] : {std::pair("acknowledged", "ack"), {"snoozed", "snooze 1h"}}) {
      report(1, title);
      phone.await("P-ann", title);
      api(1, "POST", "/alerts/" + ids[title] + "/commands", {{"text", text}});
    }
    // The release records a silence a moment after the command that causes it.
    await(cluster, "the snooze to be in the history", [&] {
      return api(1, "GET", "/alerts/" + ids["snoozed"] + "/history")
          .dump()
          .contains("history.silenced");
    });
    cluster[1].admin().ask("POST", "/apply", json::parse(kFileWithRenames)).value();
    await_convergence(cluster);
    for (const auto& [title, id] : ids) {
      silences[title] = api(1, "GET", "/alerts/" + id).at("silence");
      histories[title] = api(1, "GET", "/alerts/" + id + "/history").at("events");
      ASSERT_TRUE(silences[title].contains("reason")) << title;
      ASSERT_FALSE(histories[title].empty()) << title;
      // A release may reword the sentence that it makes of an event's fields.
      for (json& event : histories[title]) event.erase("text");
    }
    settings = settings_on(1);
  }

  // The monitor always uses the service's first name.
  void report(int peer, const std::string& title) {
    const json labels{{"team", "shop"}, {"alertname", title}};
    api(peer, "POST", "/alerts/generic",
        {{"title", title}, {"severity", "error"}, {"labels", labels}});
    const json listed = api(peer, "GET", "/alerts");
    for (const json& alert : listed.at("alerts")) ids[alert.at("title")] = alert.at("id");
  }

  [[nodiscard]] json settings_on(int peer) const {
    return {api(peer, "GET", "/configuration?section=services"),
            api(peer, "GET", "/configuration?section=policies")};
  }

  void expect_kept_on(int peer) const {
    expect_only_new_keys(settings, settings_on(peer));
    for (const auto& [title, silence] : silences) {
      SCOPED_TRACE(title);
      const std::string path = "/alerts/" + ids.at(title);
      expect_only_new_keys(silence, api(peer, "GET", path).at("silence"));
      expect_only_new_keys(histories.at(title), api(peer, "GET", path + "/history").at("events"));
      EXPECT_EQ(api(peer, "GET", "/firings?q=" + title)["firings"][0]["alert"]["id"],
                ids.at(title));
    }
  }

  // The page needs the service's former name, the renamed policy and the cluster's provider.
  void expect_a_page_from(int peer) {
    const std::string title = "new on " + std::to_string(peer);
    report(peer, title);
    EXPECT_EQ(api(peer, "GET", "/alerts/" + ids[title])["service"], "checkout");
    const json page = phone.await("P-ann", title);
    await_convergence(cluster);
    EXPECT_EQ(call(peer, WebhookPhone::acknowledgement_of(page)).status, 200);
    for (const char* silent : {"held", "unwanted"})
      EXPECT_THAT(phone.pages("P-ann", silent), testing::IsEmpty());
  }

  WebhookPhone phone;
  std::map<std::string, std::string> ids;           // Of the alerts, by title.
  std::map<std::string, json> silences, histories;  // By title, as the release has shown them.
  json settings;
};

TEST_P(UpgradeHistories, EveryPeerKeepsThem) {
  upgrade_cluster(GetParam(), [&](int upgraded) {
    expect_a_page_from(upgraded);
    for (const int peer : kThreePeers) expect_kept_on(peer);
  });
}

INSTANTIATE_TEST_SUITE_P(Rolling, UpgradeHistories, testing::Values(UpgradeRoute::kRolling));
INSTANTIATE_TEST_SUITE_P(Direct, UpgradeHistories, direct_routes());

}  // namespace
}  // namespace tests
