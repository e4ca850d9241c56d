// Boards of three peer processes, observed through an independent Slack emulator.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/features.h"
#include "tests/cluster/cluster.h"
#include "tests/cluster/slack/emulator.h"

namespace {

using tests::LocalCluster;
using tests::poll_until;
using tests::SlackEmulator;

class EmulatedSlack : public testing::Test {
 protected:
  static constexpr const char* kFullToken = "xoxb-full";
  static constexpr const char* kNoPinsToken = "xoxb-no-pins";

  enum class Pinned { kNo, kYes };

  static SlackEmulator::Tokens tokens() {
    SlackEmulator::Tokens all = {{kFullToken, slack::bot_scopes()},
                                 {kNoPinsToken, slack::bot_scopes()}};
    all[kNoPinsToken].erase("pins:write");
    return all;
  }

  void deploy(const std::string& token) {
    cluster.emplace(tests::start_invited(
        {.slack_api_url = emulator.url(), .bot_token = token, .settings = {{"drain_ms", 0}}}));
  }

  void TearDown() override {
    if (HasFailure() && cluster) ADD_FAILURE() << tests::logs_of(*cluster);
  }

  // Waits until the channel's only message, apart from notices, contains `text`. Fails if that is
  // not the message that earlier calls saw.
  testing::AssertionResult board_shows(const std::string& channel, const std::string& text,
                                       Pinned pinned = Pinned::kYes) {
    std::vector<SlackEmulator::Message> messages;
    const bool shown = poll_until([&] {
      messages = emulator.messages(channel);
      std::erase_if(messages, [](const auto& message) { return message.notice; });
      return messages.size() == 1 && messages[0].pinned == (pinned == Pinned::kYes) &&
             messages[0].blocks.contains(text);
    });
    if (shown) board_ts_.try_emplace(channel, messages[0].ts);
    if (shown && board_ts_[channel] == messages[0].ts) return testing::AssertionSuccess();
    auto failure = testing::AssertionFailure() << "expected board " << board_ts_[channel];
    for (const auto& message : messages) {
      failure << "\n" << message.ts << " pinned=" << message.pinned << " " << message.blocks;
    }
    return failure;
  }

  testing::AssertionResult doctor_reports(int peer, const testing::Matcher<std::string>& expected) {
    std::string report;
    const bool matched = poll_until([&] {
      tests::Process doctor(
          {(*cluster)[peer].binary, "doctor", "--config", (*cluster)[peer].config()});
      const int code = doctor.finish();
      report = doctor.output();
      return (code == 0 || code == 1) && expected.Matches(report);
    });
    return testing::AssertionResult(matched) << "peer " << peer << ": " << report;
  }

  bool command(int peer, const std::string& channel, const std::string& text) {
    return tests::send_balanced(*cluster, peer, channel, text, SlackEmulator::kTeam);
  }

  bool converges() {
    return poll_until([&] { return tests::converged(*cluster); });
  }

  SlackEmulator emulator{tokens()};
  std::optional<LocalCluster> cluster;

 private:
  std::map<std::string, std::string> board_ts_;  // By channel.
};

TEST_F(EmulatedSlack, ThreePeersPostPinAndUpdateOneBoard) {
  const std::string channel = emulator.create_channel("outage");
  deploy(kFullToken);
  ASSERT_TRUE(command(1, channel, "add restart the database"));
  ASSERT_TRUE(board_shows(channel, "restart the database"));
  ASSERT_TRUE(command(2, channel, "add notify customers"));
  ASSERT_TRUE(board_shows(channel, "notify customers"));
  ASSERT_TRUE(command(3, channel, "done 1"));
  ASSERT_TRUE(board_shows(channel, "*1 unfinished task* of 2"));
  ASSERT_TRUE(poll_until([&] { return emulator.messages(channel).size() > 1; }));
  const auto messages = emulator.messages(channel);  // Newest first.
  ASSERT_EQ(messages.size(), 2U);
  EXPECT_THAT(messages[0].blocks, testing::HasSubstr("finished #1"));
}

TEST_F(EmulatedSlack, TheBoardUpdatesAfterAnyPeerIsKilled) {
  const std::string channel = emulator.create_channel("outage");
  deploy(kFullToken);
  ASSERT_TRUE(command(1, channel, "add first-task"));
  ASSERT_TRUE(board_shows(channel, "first-task"));
  for (const int peer : tests::kThreePeers) {
    const std::string task = "failover-" + std::to_string(peer);
    ASSERT_TRUE(converges());
    (*cluster)[peer].kill();
    ASSERT_TRUE(command(peer + 1, channel, "add " + task));
    ASSERT_TRUE(board_shows(channel, task));
    (*cluster)[peer].start().value();
  }
  ASSERT_TRUE(converges());
  ASSERT_TRUE(command(3, channel, "add last-task"));
  ASSERT_TRUE(board_shows(channel, "*5 unfinished tasks* of 5"));
}

TEST_F(EmulatedSlack, AMissingPinScopeDelaysOnlyThePins) {
  const std::array channels = {emulator.create_channel("one"), emulator.create_channel("two")};
  deploy(kNoPinsToken);
  for (const std::string task : {"first-task", "second-task"}) {
    for (const std::string& channel : channels) {
      ASSERT_TRUE(command(1, channel, "add " + task));
      ASSERT_TRUE(board_shows(channel, task, Pinned::kNo));
    }
  }
  for (const int peer : tests::kThreePeers) {
    ASSERT_TRUE(doctor_reports(peer, testing::HasSubstr("pins:write")));
  }

  for (const int peer : tests::kThreePeers) {
    ASSERT_TRUE((*cluster)[peer].stop());
    node::replace_file((*cluster)[peer].file("bot-token"), kFullToken).value();
    (*cluster)[peer].start().value();
    ASSERT_TRUE(converges());
  }
  for (const std::string& channel : channels) ASSERT_TRUE(board_shows(channel, "second-task"));
  for (const int peer : tests::kThreePeers) {
    ASSERT_TRUE(doctor_reports(peer, testing::Not(testing::ContainsRegex("pins:write|scope"))));
  }
}

}  // namespace
