// `muster bootstrap` with real processes. The numbers are those in the names of the peers, which
// begin at 0. Peer N links on the loopback address 127.0.0.1N.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/cluster/cluster.h"

namespace tests {
namespace {

class Bootstrap : public testing::Test {
 protected:
  Bootstrap() {
    for (const int peer : {0, 1, 2, 3}) cluster_.add(name(peer)).value();
    checked_output(init_command());
  }

  [[nodiscard]] std::string path(const std::string& name) const { return cluster_.folder() / name; }
  [[nodiscard]] LocalPeer& member(int peer) const { return cluster_[peer + 1]; }
  static std::string name(int peer) { return "muster-" + std::to_string(peer); }
  [[nodiscard]] std::string config(int peer) const { return path(name(peer)) + "/config.json"; }

  [[nodiscard]] std::vector<std::string> init_command() const {
    return {muster_binary(),
            "bootstrap",
            "init",
            "--cluster",
            "test",
            "--file",
            path("keys.json"),
            "--operator-dir",
            path("operator"),
            "--address",
            "127.0.0.1{number}:" + std::to_string(port_)};
  }

  // Does what a container does at every start.
  void start(int peer) {
    nlohmann::json settings = member(peer).listen_settings();
    settings["peers"]["listen"] = host(peer) + ":" + std::to_string(port_);
    settings["slack"]["signing_secret_file"] = path("signing-secret");
    checked_output({muster_binary(), "bootstrap", "peer", "--file", path("keys.json"), "--name",
                    name(peer), "--dir", path(name(peer)), "--settings", settings.dump()});
    member(peer).start().value();
  }
  // Returns the exit code and the output of `muster bootstrap peer` for peer 0.
  [[nodiscard]] std::pair<int, std::string> prepare(const std::string& settings,
                                                    bool strict = false) const {
    std::vector<std::string> line{muster_binary(),   "bootstrap",  "peer",  "--file",
                                  path("keys.json"), "--name",     name(0), "--dir",
                                  path(name(0)),     "--settings", settings};
    if (strict) line.emplace_back("--strict");
    Process process(line);
    const int code = process.finish();
    return {code, process.output()};
  }
  void kill(int peer) { member(peer).kill(); }
  void lose_volume(int peer) {
    kill(peer);
    std::filesystem::remove_all(path(name(peer)));
  }
  [[nodiscard]] bool start_three() {
    for (const int peer : {0, 1, 2}) start(peer);
    return converges({0, 1, 2});
  }

  [[nodiscard]] std::string readiness(int peer) const {
    return public_client(member(peer)).call({"GET", "/readyz"}).value().body;
  }
  [[nodiscard]] bool becomes(int peer, const std::string& state) const {
    return poll_until([&] { return readiness(peer) == state + "\n"; }, kPoll);
  }

  // Waits until the peers are ready, are linked to each other and hold the same state.
  [[nodiscard]] bool converges(std::vector<int> peers) const {
    for (int& peer : peers) peer = member(peer).number();
    return poll_until([&] { return converged(cluster_, peers); }, kPoll);
  }
  [[nodiscard]] bool links_once(int peer) const {
    return poll_until([&] { return links_on(member(peer)) == 1; }, kPoll);
  }

  std::string command(int peer, const std::string& text) {
    const node::cli::SlashCommand slash{.text = text, .trigger_id = node::cli::fresh_trigger_id()};
    return public_client(member(peer)).call(signed_call(slash, kSigningSecret)).value().body;
  }

  // Runs `muster peers WORDS` at peer 0.
  void operate(const std::vector<std::string>& words) const {
    std::vector<std::string> line{muster_binary(), "peers"};
    line.insert(line.end(), words.begin(), words.end());
    line.insert(line.end(), {"--config", config(0), "--operator-key", operator_key()});
    checked_output(line);
  }
  [[nodiscard]] std::string operator_key() const { return path("operator/operator.key"); }

 private:
  static constexpr std::chrono::milliseconds kPoll{20};

  static std::string host(int peer) { return "127.0.0.1" + std::to_string(peer); }

  LocalCluster cluster_ = create_cluster({.peers = 0, .membership = LocalCluster::kCustom});
  std::uint16_t port_ = node::cli::free_loopback_ports(1).value().front();
};

TEST_F(Bootstrap, PeersStartInAnyOrderAndLaterNeedNoOtherPeer) {
  start(2);
  start(1);
  ASSERT_TRUE(links_once(2));
  EXPECT_EQ(readiness(2), "catching up\n");
  start(0);
  ASSERT_TRUE(converges({0, 1, 2}));
  command(1, "add Replace the disk");

  for (const int peer : {0, 1, 2}) kill(peer);
  start(1);
  ASSERT_TRUE(becomes(1, "ready"));
  EXPECT_THAT(command(1, "list"), testing::HasSubstr("Replace the disk"));
}

TEST_F(Bootstrap, OnlyAStoreThatWasDeletedIsLoggedAsDeleted) {
  const auto log = [&](int peer) {
    return node::read_text_file(member(peer).file("output"))->text;
  };
  const auto unalarming = testing::Not(testing::ContainsRegex("was deleted|accept-restored"));
  for (int starts = 0; starts < 2; ++starts) {
    kill(0);
    start(0);
    EXPECT_THAT(log(0), testing::AllOf(testing::HasSubstr("new data directory"), unalarming));
  }
  for (const int peer : {1, 2}) start(peer);
  ASSERT_TRUE(converges({0, 1, 2}));
  kill(1);
  start(1);
  for (const int peer : {0, 1, 2}) EXPECT_THAT(log(peer), unalarming);

  kill(2);
  std::filesystem::remove_all(path(name(2) + "/store"));
  start(2);
  EXPECT_THAT(log(2), testing::HasSubstr("its store was deleted"));
}

TEST_F(Bootstrap, PeersThatLostTheirVolumesWaitForTheLastCopy) {
  ASSERT_TRUE(start_three());
  command(0, "add Replace the disk");
  ASSERT_TRUE(converges({0, 1, 2}));
  kill(2);
  for (const int peer : {0, 1}) lose_volume(peer);
  for (const int peer : {0, 1}) start(peer);
  ASSERT_TRUE(links_once(0));
  command(0, "add Refused while empty");
  EXPECT_EQ(readiness(0), "catching up\n");
  EXPECT_EQ(readiness(1), "catching up\n");

  start(2);
  ASSERT_TRUE(becomes(0, "ready"));
  const std::string list = command(0, "list");
  EXPECT_THAT(list, testing::HasSubstr("Replace the disk"));
  EXPECT_THAT(list, testing::Not(testing::HasSubstr("Refused while empty")));
}

TEST_F(Bootstrap, AnAddedPeerCanBeDrainedRemovedAndBroughtBack) {
  ASSERT_TRUE(start_three());
  command(0, "add Replace the disk");
  start(3);
  ASSERT_TRUE(converges({0, 1, 2, 3}));
  EXPECT_THAT(command(3, "list"), testing::HasSubstr("Replace the disk"));

  // Neither a drain nor a removal is undone by a new volume.
  operate({"drain", "muster-3"});
  ASSERT_TRUE(becomes(3, "draining"));
  lose_volume(3);
  start(3);
  ASSERT_TRUE(becomes(3, "draining"));
  lose_volume(3);
  operate({"remove", "muster-3", "--force"});
  ASSERT_TRUE(converges({0, 1, 2}));
  start(3);
  ASSERT_TRUE(becomes(3, "removed"));

  lose_volume(3);
  checked_output({muster_binary(), "bootstrap", "rekey", "muster-3", "--file", path("keys.json"),
                  "--operator-key", operator_key()});
  start(3);
  ASSERT_TRUE(converges({0, 1, 2, 3}));
}

TEST_F(Bootstrap, TheFileKeepsWorkingAfterTheOperatorKeysAreReplaced) {
  ASSERT_TRUE(start_three());
  run_muster({"keys", "rotate", "operator", "--config", config(0), "--operator-key", operator_key(),
              "--bootstrap-file", path("keys.json")});
  run_muster(
      {"keys", "rotate", "operator", "--config", config(0), "--operator-key", operator_key()});
  lose_volume(1);
  for (const int peer : {1, 3}) start(peer);
  ASSERT_TRUE(converges({0, 1, 2, 3}));

  lose_volume(3);
  operate({"remove", "muster-3", "--force"});
  start(3);
  ASSERT_TRUE(becomes(3, "removed"));
  lose_volume(3);
  run_muster({"bootstrap", "rekey", "muster-3", "--file", path("keys.json"), "--operator-key",
              operator_key()});
  start(3);
  ASSERT_TRUE(converges({0, 1, 2, 3}));
}

TEST_F(Bootstrap, AnEntryThatARotationDidNotKeepNeedsApproval) {
  ASSERT_TRUE(start_three());
  run_muster(
      {"keys", "rotate", "operator", "--config", config(0), "--operator-key", operator_key()});
  ASSERT_TRUE(converges({0, 1, 2}));
  start(3);
  ASSERT_TRUE(poll_until([&] { return count_of(roster_on(member(0)).dump(), "unapproved") > 0; }));
  EXPECT_EQ(links_on(member(3)), 0);
  operate({"approve", "muster-3"});
  ASSERT_TRUE(converges({0, 1, 2, 3}));
}

TEST_F(Bootstrap, InvalidSettingsNeverReplaceAValidConfiguration) {
  using testing::HasSubstr;
  using testing::Pair;
  start(0);
  kill(0);
  const std::string before = node::read_text_file(config(0)).value().text;
  const auto kept = [](const char* cause) {
    return Pair(0, testing::AllOf(HasSubstr("WARNING"), HasSubstr(cause), HasSubstr("previous")));
  };
  EXPECT_THAT(prepare(R"({"lgo": {}})"), kept("lgo"));
  EXPECT_THAT(prepare("{}"), kept("signing_secret"));
  EXPECT_THAT(prepare(R"({"slack": {"signing_secret_env": "S"}, "paging": {"ntfy": 1}})"),
              kept("paging.ntfy"));
  EXPECT_THAT(prepare(R"({"lgo": {}})", true), Pair(2, HasSubstr("lgo")));
  EXPECT_THAT(prepare(R"({"slack": {"signing_secret_file": "absent"}})", true),
              Pair(2, HasSubstr("absent")));
  EXPECT_THAT(prepare("{"), Pair(2, HasSubstr("invalid JSON")));
  EXPECT_EQ(node::read_text_file(config(0)).value().text, before);
  EXPECT_TRUE(member(0).start());
}

TEST_F(Bootstrap, ANewPeerNeedsValidSettingsButNotItsSecrets) {
  using testing::HasSubstr;
  using testing::Pair;
  EXPECT_THAT(prepare(R"({"lgo": {}})"), Pair(2, HasSubstr("lgo")));
  EXPECT_FALSE(std::filesystem::exists(config(0)));
  EXPECT_THAT(prepare("{}"), Pair(0, HasSubstr("cannot serve Slack")));
  EXPECT_TRUE(std::filesystem::exists(config(0)));
  EXPECT_THAT(prepare(R"({"lgo": {}})"), Pair(2, HasSubstr("lgo")));
  EXPECT_THAT(prepare(R"({"slack": {"signing_secret_file": "mounted-later"}})"),
              Pair(0, testing::Not(HasSubstr("WARNING"))));
  EXPECT_THAT(node::read_text_file(config(0)).value().text, HasSubstr("mounted-later"));
}

TEST_F(Bootstrap, InitNeverReplacesTheFile) {
  const std::string before = node::read_text_file(path("keys.json")).value().text;
  std::vector<std::string> again = init_command();
  Process refused(again);
  EXPECT_EQ(refused.finish(), 2);
  EXPECT_THAT(refused.output(), testing::HasSubstr("already exists"));
  again.emplace_back("--if-missing");
  checked_output(again);
  const node::TextFile after = node::read_text_file(path("keys.json")).value();
  EXPECT_EQ(after.text, before);
  EXPECT_FALSE(after.world_readable);
}

TEST_F(Bootstrap, AnUnknownNameIsRefusedWithTheValidNames) {
  Process refused({muster_binary(), "bootstrap", "peer", "--file", path("keys.json"), "--name",
                   name(9), "--dir", path(name(9))});
  EXPECT_EQ(refused.finish(), 2);
  EXPECT_THAT(refused.output(),
              testing::HasSubstr("no peer named muster-9; its peers are muster-0"));
  EXPECT_FALSE(std::filesystem::exists(path(name(9))));
}

}  // namespace
}  // namespace tests
