// Alert histories, silences, former names and the cluster's providers survive an upgrade.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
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

struct UpgradeHistories : Upgrade {
  void SetUp() override {
    if (!released_has_histories()) GTEST_SKIP() << "this release stores none of them";
    await_convergence(cluster);
    const std::string secret = cluster.dir(0) + "/page-secret";
    node::replace_file(secret, "whsec_YSBzZWNyZXQgdGhhdCBpcyBvbmx5IGZvciB0ZXN0cyE=").value();
    checked_output({cluster.binary(0), "providers", "set", "webhook", "url=" + phone.url(),
                    "secret_file=" + secret, "--config", cluster.config(0)});
    cluster.admin_client(0).ask("POST", "/apply", json::parse(kFileBeforeRenames)).value();
    api(0, "POST", "/maintenance", {{"match", {{"alertname", "held"}}}, {"duration", "1h"}});
    for (const char* title : {"held", "unwanted"}) report(0, title);
    for (const auto& [title, text] : {std::pair("acknowledged", "ack"), {"snoozed", "snooze 1h"}}) {
      report(0, title);
      phone.await("P-ann", title);
      api(0, "POST", "/alerts/" + ids[title] + "/commands", {{"text", text}});
    }
    cluster.admin_client(0).ask("POST", "/apply", json::parse(kFileWithRenames)).value();
    await_convergence(cluster);
    for (const auto& [title, id] : ids) {
      silences[title] = api(0, "GET", "/alerts/" + id).at("silence");
      histories[title] = api(0, "GET", "/alerts/" + id + "/history").at("events");
      ASSERT_TRUE(silences[title].contains("reason")) << title;
      ASSERT_FALSE(histories[title].empty()) << title;
    }
    settings = settings_on(0);
  }

  // The monitor always uses the service's first name.
  void report(std::size_t peer, const std::string& title) {
    const json labels{{"team", "shop"}, {"alertname", title}};
    api(peer, "POST", "/alerts/generic",
        {{"title", title}, {"severity", "error"}, {"labels", labels}});
    const json listed = api(peer, "GET", "/alerts");
    for (const json& alert : listed.at("alerts")) ids[alert.at("title")] = alert.at("id");
  }

  [[nodiscard]] json settings_on(std::size_t peer) const {
    return {api(peer, "GET", "/configuration?section=services"),
            api(peer, "GET", "/configuration?section=policies")};
  }

  void expect_kept_on(std::size_t peer) const {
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
  void expect_a_page_from(std::size_t peer) {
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

TEST_F(UpgradeHistories, EveryPeerKeepsThemDuringARollingUpgrade) {
  for (const std::size_t upgraded : Deployment::kPeers) {
    upgrade(upgraded);
    expect_a_page_from(upgraded);
    for (const std::size_t peer : Deployment::kPeers) expect_kept_on(peer);
  }
}

TEST_F(UpgradeHistories, ABackupKeepsThem) {
  const std::string backup = cluster.dir(0) + "/backup";
  checked_output({cluster.binary(0), "backup", "--config", cluster.config(0), "--to", backup});
  for (const std::size_t peer : Deployment::kPeers) cluster.kill(peer);
  for (const std::size_t peer : Deployment::kPeers) {
    std::filesystem::remove_all(cluster.dir(peer) + "/store");
    checked_output({muster_binary(), "restore", backup, "--config", cluster.config(peer)});
    start_upgraded(peer);
  }
  await_convergence(cluster);
  expect_a_page_from(1);
  expect_kept_on(1);
}

}  // namespace
}  // namespace tests
