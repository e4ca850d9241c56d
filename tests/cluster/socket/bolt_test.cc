// Slack's own Bolt framework as a client of the fake Slack's Socket Mode server.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/cluster/socket/socket_slack.h"
#include "tests/support/npm_packages.h"

namespace {

TEST(BoltSocketMode, WorksAgainstTheFakeSlack) {
  using tests::SocketSlack;
  const std::string scripts = tests::source_dir() + "/tests/cluster/socket/";
  const auto home = tests::npm_packages();

  SocketSlack slack;
  tests::Process bolt({"/usr/bin/env", "node", scripts + "bolt_app.mjs", home, slack.api_url(),
                       SocketSlack::kAppToken, SocketSlack::kBotToken});
  ASSERT_TRUE(bolt.read_until("started")) << bolt.output();

  EXPECT_EQ(slack.ask("slash_commands", slack.command("hello"))["payload"]["text"], "echo hello");
  const nlohmann::json action = {{"type", "button"}, {"action_id", "go"}, {"value", "7"}};
  EXPECT_TRUE(slack.ask("interactive", slack.press(action)).is_object());
  EXPECT_TRUE(bolt.read_until("pressed 7")) << bolt.output();
  const nlohmann::json mention = {
      {"type", "app_mention"}, {"channel", "C1"}, {"user", "U1"}, {"text", "ping"}, {"ts", "1.2"}};
  EXPECT_TRUE(slack.ask("events_api", slack.event(mention)).is_object());
  EXPECT_TRUE(slack.eventually([&] {
    const auto& messages = slack.workspace().messages("C1");
    return !messages.empty() && messages.back().text == "heard ping";
  }));

  slack.run([&] { slack.sockets.disconnect("refresh_requested"); });
  // Bolt keeps the old connection until Slack closes it. Deliveries take turns between the two.
  ASSERT_TRUE(slack.eventually([&] { return slack.sockets.connections() == 2; }));
  for (const std::string text : {"one", "two"})
    EXPECT_EQ(slack.ask("slash_commands", slack.command(text))["payload"]["text"], "echo " + text);
  slack.run([&] { EXPECT_THAT(slack.sockets.violations(), testing::IsEmpty()); });
}

}  // namespace
