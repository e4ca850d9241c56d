// Peer processes whose files change while they serve.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <map>

#include "tests/cluster/cluster.h"

namespace {

class ReloadingPeers : public testing::Test {
 protected:
  using Path = std::filesystem::path;
  static constexpr auto kPeers = tests::kThreePeers;
  static constexpr const char* kOld = tests::kSigningSecret;
  static constexpr const char* kNew = "rotated-secret-for-tests";

  void SetUp() override { tests::await_convergence(cluster); }

  void TearDown() override {
    for (const int peer : kPeers) {
      EXPECT_THAT(log(peer) + status(peer).dump() + metrics(peer),
                  testing::Not(testing::ContainsRegex("secret-for-tests|xoxb-")));
    }
    if (HasFailure()) ADD_FAILURE() << tests::logs_of(cluster);
  }

  // Replaces the files in one step as the kubelet does: each name links into ..data, which links
  // to the directory of the current version.
  void project(int peer, const std::map<std::string, std::string>& files) {
    namespace fs = std::filesystem;
    const Path& dir = cluster[peer].folder();
    const auto link = [&](const Path& target, const std::string& name) {
      fs::create_symlink(target, dir / "link");
      fs::rename(dir / "link", dir / name);
    };
    const std::string version = "..version" + std::to_string(++versions);
    fs::create_directory(dir / version);
    for (const auto& [name, text] : files) node::write_new_file(dir / version / name, text).value();
    link(version, "..data");
    for (const auto& [name, text] : files) {
      if (!fs::is_symlink(dir / name)) link(Path("..data") / name, name);
    }
  }

  int send(int peer, const char* secret, const std::string& text = "list") const {
    const node::cli::SlashCommand command{.team_id = "T1",
                                          .channel_id = "C1",
                                          .text = text,
                                          .trigger_id = node::cli::fresh_trigger_id()};
    const node::HttpCall call = node::cli::signed_call(command, secret);
    return tests::public_client(cluster[peer]).call(call).value().status;
  }
  [[nodiscard]] nlohmann::json status(int peer) const {
    return cluster[peer].admin().ask("GET", "/status").value();
  }
  [[nodiscard]] std::string metrics(int peer) const {
    return cluster[peer].admin().call("GET", "/metrics").value().body;
  }
  [[nodiscard]] std::string log(int peer) const {
    return node::read_text_file(cluster[peer].file("output")).value().text;
  }
  [[nodiscard]] int mismatches(int peer) const {
    return tests::count_of(status(peer).dump(), "other_signing_secret");
  }

  // Waits for `condition`, while every peer must keep accepting requests signed with `secret`.
  bool serves_until(const char* secret, const std::function<bool()>& condition) const {
    const auto step = [&] {
      for (const int peer : kPeers) EXPECT_EQ(send(peer, secret), 200) << peer;
      return HasFailure() || condition();
    };
    return tests::poll_until(step, std::chrono::milliseconds(20));
  }

  std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  tests::LocalCluster cluster = tests::start_invited(
      {.slack_api_url = slack->url(),
       .bot_token = "xoxb-outdated",
       .settings = {{"slack", {{"previous_signing_secret_file", "previous"}}}}});
  int versions = 0;
};

TEST_F(ReloadingPeers, RotateTheSigningSecretWithoutRefusingARequest) {
  const nlohmann::json epoch = status(1)["replica"];
  project(1, {{"signing-secret", kOld}, {"previous", ""}});
  project(1, {{"signing-secret", kNew}, {"previous", kOld}});
  ASSERT_TRUE(serves_until(kOld, [&] { return mismatches(1) == 2 && mismatches(2) == 1; }));

  for (const int peer : {2, 3}) {
    node::replace_file(cluster[peer].file("previous"), kOld).value();
    node::replace_file(cluster[peer].file("signing-secret"), kNew).value();
  }
  ASSERT_TRUE(
      serves_until(kOld, [&] { return mismatches(1) + mismatches(2) + mismatches(3) == 0; }));

  project(1, {{"signing-secret", kNew}});
  ASSERT_TRUE(serves_until(kNew, [&] { return send(1, kOld) == 401; }));
  EXPECT_EQ(send(2, kOld), 200);
  EXPECT_EQ(status(1)["replica"], epoch);

  const tests::LocalPeer& joiner = cluster[cluster.add("d").value()];
  invite_and_join(cluster, joiner).value();
  EXPECT_THAT(node::read_text_file(joiner.file("signing-secret")).value().text,
              testing::StartsWith(kNew));
}

TEST_F(ReloadingPeers, AdoptTheBotTokenLimitsMetricsAndLogLevelOnceTheFileIsValid) {
  const auto settings = nlohmann::json::parse(R"({
    "limits": {"body_bytes": 4096, "conections": 9}, "log": {"level": "debug"},
    "metrics": {"slack_api_latency": false}, "letter": "z"})");
  cluster[1].merge_settings(settings).value();
  for (const int peer : kPeers)
    node::replace_file(cluster[peer].file("bot-token"), node::cli::kDemoToken).value();
  ASSERT_TRUE(serves_until(kOld, [&] { return status(1)["config"].contains("error"); }));
  EXPECT_THAT(metrics(1), testing::AllOf(testing::HasSubstr("muster_config_reload_failed 1\n"),
                                         testing::HasSubstr("slack_api_duration")));
  const std::string long_text = "list" + std::string(5'000, ' ');
  EXPECT_EQ(send(1, kOld, long_text), 200);

  cluster[1].merge_settings({{"limits", {{"conections", nullptr}}}}).value();
  ASSERT_TRUE(serves_until(kOld, [&] { return !status(1)["config"].contains("error"); }));
  EXPECT_EQ(status(1)["config"]["restart_needed"], nlohmann::json{"letter"});
  EXPECT_THAT(metrics(1), testing::AllOf(testing::HasSubstr("muster_config_reload_failed 0\n"),
                                         testing::HasSubstr("restart_needed{key=\"letter\"} 1\n"),
                                         testing::Not(testing::HasSubstr("slack_api_duration"))));
  EXPECT_EQ(send(1, kOld, long_text), 413);
  EXPECT_EQ(send(1, kOld, "add reload"), 200);
  EXPECT_TRUE(tests::poll_until([&] { return !slack->messages("C1").empty(); }));
  EXPECT_THAT(log(1), testing::HasSubstr(" debug "));
}

}  // namespace
