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
    node::replace_file(cluster[1].file("app-token"), SocketSlack::kAppToken).value();
  }

  void TearDown() override {
    slack.run([&] { EXPECT_THAT(slack.sockets.violations(), testing::IsEmpty()); });
    for (const tests::LocalPeer& peer : cluster) {
      const std::string log = node::read_text_file(peer.file("output")).value().text;
      EXPECT_THAT(log, Not(testing::AnyOf(HasSubstr("xapp-"), HasSubstr("ticket="))));
      if (HasFailure()) ADD_FAILURE() << log;
    }
  }

  bool connections_reach(std::size_t count) {
    return slack.eventually([&] { return slack.sockets.connections() == count; });
  }
  std::string type(const std::string& text) {
    return slack.ask("slash_commands", slack.command(text)).dump();
  }
  json status() { return cluster[1].admin().ask("GET", "/status").value(); }
  std::string doctor() {
    tests::Process process({tests::muster_binary(), "doctor", "--config", cluster[1].config()});
    process.finish();
    return process.output();
  }
  bool doctor_says(const std::string& text) {
    return tests::poll_until([&] { return doctor().contains(text); });
  }

  SocketSlack slack;
  tests::LocalCluster cluster = tests::create_cluster({.peers = 1,
                                                       .membership = tests::LocalCluster::kInvited,
                                                       .slack_api_url = slack.api_url(),
                                                       .bot_token = SocketSlack::kBotToken,
                                                       .settings = {{"drain_ms", 600'000}},
                                                       .init_arguments = {"--socket-mode"}});
};

TEST_F(SocketModePeers, ServeACommandAPressAnEventAndARefresh) {
  cluster[1].start().value();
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

  cluster[1].kill();
  ASSERT_TRUE(connections_reach(0));
  cluster[1].start().value();
  ASSERT_TRUE(connections_reach(1));
  EXPECT_THAT(type("list all"), HasSubstr("notify customers"));
}

TEST_F(SocketModePeers, RefuseHttpRequestsSignedWithAnEmptySecret) {
  cluster[1].start().value();
  node::HttpClient client = tests::public_client(cluster[1]);
  const auto call = node::cli::signed_call(tests::slash({.text = "add a task"}), "");
  EXPECT_EQ(client.call(call).value().status, 401);
  EXPECT_EQ(status()["counters"]["changes"], 0);
}

TEST_F(SocketModePeers, AJoinedPeerGetsTheTokenAndTakesOverFromADrainingOne) {
  cluster[1].start().value();
  tests::LocalPeer& joiner = cluster[cluster.add("b").value()];
  invite_and_join(cluster, joiner).value();
  joiner.start().value();
  ASSERT_TRUE(connections_reach(2));

  cluster[1].signal(SIGTERM);
  ASSERT_TRUE(connections_reach(1));
  EXPECT_EQ(status()["not_ready"], "draining");
  EXPECT_THAT(type("add a task"), HasSubstr("Added *#1"));
  EXPECT_TRUE(cluster[1].stop());
  EXPECT_EQ(cluster[1].exit_code(), 0);
}

TEST_F(SocketModePeers, DoctorReportsARefusedTokenAndALostConnection) {
  slack.run([&] { slack.sockets.refuse("invalid_auth"); });
  EXPECT_THAT(doctor(), testing::AllOf(HasSubstr("refused-app-token"), HasSubstr("invalid_auth"),
                                       Not(HasSubstr("xapp-"))));
  slack.run([&] { slack.sockets.refuse(""); });
  cluster[1].start().value();
  ASSERT_TRUE(connections_reach(1));
  EXPECT_THAT(type("add a task"), HasSubstr("Added"));
  EXPECT_THAT(doctor(), Not(testing::AnyOf(HasSubstr("socket-mode"), HasSubstr("app-token\n"))));
  slack.run([&] { slack.sockets.disconnect("link_disabled"); });
  EXPECT_TRUE(doctor_says("Socket Mode is turned off"));
}

}  // namespace
