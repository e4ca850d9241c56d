// Peer processes whose files change while they serve.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <map>

#include "tests/cluster/cluster.h"
#include "tests/support/deployment.h"

namespace {

class ReloadingPeers : public testing::Test {
 protected:
  using Path = std::filesystem::path;
  static constexpr auto kPeers = tests::Deployment::kPeers;
  static constexpr const char* kOld = tests::Deployment::kSigningSecret;
  static constexpr const char* kNew = "rotated-secret-for-tests";

  void SetUp() override {
    ASSERT_TRUE(tests::poll_until([&] { return cluster.converged(); }));
  }

  void TearDown() override {
    for (const std::size_t peer : kPeers) {
      EXPECT_THAT(log(peer) + status(peer).dump() + metrics(peer),
                  testing::Not(testing::ContainsRegex("secret-for-tests|xoxb-")));
    }
    if (HasFailure()) ADD_FAILURE() << cluster.logs();
  }

  // Replaces the files in one step as the kubelet does: each name links into ..data, which links
  // to the directory of the current version.
  void project(std::size_t peer, const std::map<std::string, std::string>& files) {
    namespace fs = std::filesystem;
    const Path dir = cluster.dir(peer);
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

  int send(std::size_t peer, const char* secret, const std::string& text = "list") const {
    const node::cli::SlashCommand command{.team_id = "T1",
                                          .channel_id = "C1",
                                          .text = text,
                                          .trigger_id = node::cli::fresh_trigger_id()};
    return cluster.public_client(peer).call(node::cli::signed_call(command, secret)).value().status;
  }
  [[nodiscard]] nlohmann::json status(std::size_t peer) const {
    return cluster.admin_client(peer).ask("GET", "/status").value();
  }
  [[nodiscard]] std::string metrics(std::size_t peer) const {
    return cluster.admin_client(peer).call("GET", "/metrics").value().body;
  }
  [[nodiscard]] std::string log(std::size_t peer) const {
    return node::read_text_file(cluster.dir(peer) + "/output").value().text;
  }
  [[nodiscard]] int mismatches(std::size_t peer) const {
    return tests::count_of(status(peer).dump(), "other_signing_secret");
  }

  // Waits for `condition`, while every peer must keep accepting requests signed with `secret`.
  bool serves_until(const char* secret, const std::function<bool()>& condition) const {
    const auto step = [&] {
      for (const std::size_t peer : kPeers) EXPECT_EQ(send(peer, secret), 200) << peer;
      return HasFailure() || condition();
    };
    return tests::poll_until(step, std::chrono::milliseconds(20));
  }

  std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  tests::Deployment cluster{
      {.api_url = slack->url(),
       .bot_token = "xoxb-outdated",
       .settings = {{"slack", {{"previous_signing_secret_file", "previous"}}}}}};
  int versions = 0;
};

TEST_F(ReloadingPeers, RotateTheSigningSecretWithoutRefusingARequest) {
  const nlohmann::json epoch = status(0)["replica"];
  project(0, {{"signing-secret", kOld}, {"previous", ""}});
  project(0, {{"signing-secret", kNew}, {"previous", kOld}});
  ASSERT_TRUE(serves_until(kOld, [&] { return mismatches(0) == 2 && mismatches(1) == 1; }));

  for (const std::size_t peer : {1, 2}) {
    node::replace_file(cluster.dir(peer) + "/previous", kOld).value();
    node::replace_file(cluster.dir(peer) + "/signing-secret", kNew).value();
  }
  ASSERT_TRUE(
      serves_until(kOld, [&] { return mismatches(0) + mismatches(1) + mismatches(2) == 0; }));

  project(0, {{"signing-secret", kNew}});
  ASSERT_TRUE(serves_until(kNew, [&] { return send(0, kOld) == 401; }));
  EXPECT_EQ(send(1, kOld), 200);
  EXPECT_EQ(status(0)["replica"], epoch);

  const Path root = Path(cluster.dir(0)).parent_path();
  const std::string invitation = tests::run_muster(
      {"invite", "--config", cluster.config(0), "--operator-key", root / "operator/operator.key"});
  const std::size_t at = invitation.find("muster-join-");
  tests::run_muster({"join", invitation.substr(at, invitation.find_first_of(" \n", at) - at),
                     "--name", "d", "--dir", root / "d", "--listen",
                     node::cli::loopback_address(node::cli::free_loopback_ports(1).value()[0])});
  EXPECT_THAT(node::read_text_file(root / "d/signing-secret").value().text,
              testing::StartsWith(kNew));
}

TEST_F(ReloadingPeers, AdoptTheBotTokenLimitsMetricsAndLogLevelOnceTheFileIsValid) {
  cluster.merge_settings(0, nlohmann::json::parse(R"({
    "limits": {"body_bytes": 4096, "conections": 9}, "log": {"level": "debug"},
    "metrics": {"slack_api_latency": false}, "retention_days": 30})"));
  for (const std::size_t peer : kPeers) cluster.set_bot_token(peer, node::cli::kDemoToken);
  ASSERT_TRUE(serves_until(kOld, [&] { return status(0)["config"].contains("error"); }));
  EXPECT_THAT(metrics(0), testing::AllOf(testing::HasSubstr("muster_config_reload_failed 1\n"),
                                         testing::HasSubstr("slack_api_duration")));
  const std::string long_text = "list" + std::string(5'000, ' ');
  EXPECT_EQ(send(0, kOld, long_text), 200);

  cluster.merge_settings(0, {{"limits", {{"conections", nullptr}}}});
  ASSERT_TRUE(serves_until(kOld, [&] { return !status(0)["config"].contains("error"); }));
  EXPECT_EQ(status(0)["config"]["restart_needed"], nlohmann::json{"retention_days"});
  EXPECT_THAT(metrics(0),
              testing::AllOf(testing::HasSubstr("muster_config_reload_failed 0\n"),
                             testing::HasSubstr("restart_needed{key=\"retention_days\"} 1\n"),
                             testing::Not(testing::HasSubstr("slack_api_duration"))));
  EXPECT_EQ(send(0, kOld, long_text), 413);
  EXPECT_EQ(send(0, kOld, "add reload"), 200);
  EXPECT_TRUE(tests::poll_until([&] { return !slack->messages("C1").empty(); }));
  EXPECT_THAT(log(0), testing::HasSubstr(" debug "));
}

}  // namespace
