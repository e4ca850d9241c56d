// Peer processes without a signing secret that serve the fake Slack over Socket Mode.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include "slack/base/json/json_reader.h"
#include "tests/cluster/cluster.h"
#include "tests/cluster/socket/socket_slack.h"

namespace {

using nlohmann::json;
using testing::HasSubstr;
using testing::Not;
using tests::SocketSlack;

// Returns the action of the first button that `blocks` holds, or null.
json first_button_action(const std::string& blocks) {
  for (const json& block : json::parse(blocks)) {
    json elements = block.value("elements", json::array());
    elements.push_back(block.value("accessory", json()));
    for (json& element : elements) {
      if (slack::string_at(element, "type") != "button") continue;
      element["block_id"] = block.value("block_id", "block");
      return element;
    }
  }
  return nullptr;
}

class SocketModePeers : public testing::Test {
 protected:
  SocketModePeers() {
    create("a", {"init", "--socket-mode", "--cluster", "test", "--operator-dir", dir("operator")});
    node::replace_file(dir("a") + "/app-token", SocketSlack::kAppToken).value();
    node::replace_file(dir("a") + "/bot-token", SocketSlack::kBotToken).value();
  }

  void TearDown() override {
    slack.run([&] { EXPECT_THAT(slack.sockets.violations(), testing::IsEmpty()); });
    for (const auto& [name, process] : peers) {
      const std::string log = node::read_text_file(dir(name) + "/output").value().text;
      EXPECT_THAT(log, Not(testing::AnyOf(HasSubstr("xapp-"), HasSubstr("ticket="))));
      if (HasFailure()) ADD_FAILURE() << log;
    }
  }

  [[nodiscard]] std::string dir(const std::string& name) const { return folder.path() / name; }
  [[nodiscard]] std::string config(const std::string& name) const {
    return dir(name) + "/config.json";
  }

  void create(const std::string& name, std::vector<std::string> words) {
    using node::cli::loopback_address;
    const auto ports = node::cli::free_loopback_ports(3).value();
    slack_port = ports[0];
    words.insert(words.end(), {"--name", name, "--dir", dir(name), "--slack-listen",
                               loopback_address(ports[0]), "--admin-listen",
                               loopback_address(ports[1]), "--listen", loopback_address(ports[2])});
    tests::run_muster(words);
    json settings = json::parse(node::read_text_file(config(name)).value().text);
    settings["slack"]["api_url"] = slack.api_url();
    settings["drain_ms"] = 600'000;
    node::replace_file(config(name), settings.dump()).value();
  }

  void start(const std::string& name) {
    peers.erase(name);
    peers.emplace(name, node::cli::start_serving(tests::muster_binary(), config(name),
                                                 dir(name) + "/output", tests::Process::kPatience)
                            .value());
  }

  bool connections_reach(std::size_t count) {
    return slack.eventually([&] { return slack.sockets.connections() == count; });
  }
  std::string type(const std::string& text) {
    return slack.ask("slash_commands", slack.command(text)).dump();
  }
  json status() {
    return node::cli::AdminClient::open({.config = config("a")})->ask("GET", "/status").value();
  }
  std::string doctor() {
    tests::Process process({tests::muster_binary(), "doctor", "--config", config("a")});
    process.finish();
    return process.output();
  }
  bool doctor_says(const std::string& text) {
    return tests::poll_until([&] { return doctor().find(text) != std::string::npos; });
  }

  SocketSlack slack;
  tests::TemporaryFolder folder;
  std::uint16_t slack_port = 0;  // Of the peer that was created last.
  std::map<std::string, node::ChildProcess> peers;
};

TEST_F(SocketModePeers, ServeACommandAPressAnEventAndARefresh) {
  start("a");
  ASSERT_TRUE(connections_reach(1));
  const json command = slack.command("add restart the database");
  EXPECT_THAT(slack.ask("slash_commands", command).dump(), HasSubstr("Added *#1*"));
  EXPECT_THAT(slack.ask("slash_commands", command).dump(), HasSubstr("Added *#1*"));
  EXPECT_EQ(status()["counters"]["slack_retries"], 1);
  EXPECT_TRUE(status().contains("clock_ahead_ms"));

  json action;
  ASSERT_TRUE(slack.eventually([&] {
    const auto& messages = slack.workspace().messages("C1");
    if (!messages.empty()) action = first_button_action(messages.front().blocks);
    return action.is_object();
  }));
  const int changes = status()["counters"]["changes"];
  EXPECT_TRUE(slack.ask("interactive", slack.press(action)).is_object());
  EXPECT_GT(status()["counters"]["changes"], changes);

  EXPECT_TRUE(slack.ask("events_api", slack.event({{"type", "emoji_changed"}})).is_object());
  EXPECT_EQ(status()["counters"]["slack_events"], 1);

  slack.run([&] { slack.sockets.disconnect("refresh_requested"); });
  ASSERT_TRUE(slack.eventually([&] { return slack.sockets.history().size() == 3; }));
  slack.run([&] {
    EXPECT_THAT(slack.sockets.history(), testing::ElementsAre("open 1", "open 2", "close 1"));
  });
  EXPECT_THAT(type("add notify customers"), HasSubstr("Added *#2*"));

  peers.at("a").kill();
  ASSERT_TRUE(connections_reach(0));
  start("a");
  ASSERT_TRUE(connections_reach(1));
  EXPECT_THAT(type("list all"), HasSubstr("notify customers"));
}

TEST_F(SocketModePeers, RefuseHttpRequestsSignedWithAnEmptySecret) {
  start("a");
  node::HttpClient client("127.0.0.1", slack_port, tests::Process::kPatience);
  const auto call = node::cli::signed_call(tests::slash({.text = "add a task"}), "");
  EXPECT_EQ(client.call(call).value().status, 401);
  EXPECT_EQ(status()["counters"]["changes"], 0);
}

TEST_F(SocketModePeers, AJoinedPeerGetsTheTokenAndTakesOverFromADrainingOne) {
  start("a");
  const std::string text = tests::run_muster(
      {"invite", "--config", config("a"), "--operator-key", dir("operator") + "/operator.key"});
  const std::size_t at = text.find("muster-join-");
  create("b", {"join", text.substr(at, text.find_first_of(" \n", at) - at)});
  start("b");
  ASSERT_TRUE(connections_reach(2));

  ::kill(peers.at("a").pid(), SIGTERM);
  ASSERT_TRUE(connections_reach(1));
  EXPECT_EQ(status()["not_ready"], "draining");
  EXPECT_THAT(type("add a task"), HasSubstr("Added *#1"));
  EXPECT_TRUE(peers.at("a").stop(tests::Process::kPatience));
  EXPECT_EQ(peers.at("a").ending(), "exit code 0");
}

TEST_F(SocketModePeers, DoctorReportsARefusedTokenAndALostConnection) {
  slack.run([&] { slack.sockets.refuse("invalid_auth"); });
  EXPECT_THAT(doctor(), testing::AllOf(HasSubstr("refused-app-token"), HasSubstr("invalid_auth"),
                                       Not(HasSubstr("xapp-"))));
  slack.run([&] { slack.sockets.refuse(""); });
  start("a");
  ASSERT_TRUE(connections_reach(1));
  EXPECT_THAT(type("add a task"), HasSubstr("Added"));
  EXPECT_THAT(doctor(), Not(testing::AnyOf(HasSubstr("socket-mode"), HasSubstr("app-token\n"))));
  slack.run([&] { slack.sockets.disconnect("link_disabled"); });
  EXPECT_TRUE(doctor_says("Socket Mode is turned off"));
}

}  // namespace
