// Runs the sample inputs through the whole handler, in a channel that has three tasks.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "slack/base/markup/reply_phrases.h"
#include "slack/domain/incident/change/press.h"
#include "slack/workspace/outbound/block_limits.h"
#include "tests/slack/domain/incident/chat_replica.h"
#include "tests/support/places.h"

namespace slack::incident {
namespace {

tests::ChatReplica sample_channel() {
  tests::ChatReplica channel('a');
  for (const char* text :
       {"add check replica lag", "add page the vendor", "add roll back api <@U0BOBBOB1|bob>"}) {
    channel.type(text);
  }
  return channel;
}

std::vector<std::string> offered_commands(const std::string& reply) {
  std::vector<std::string> commands;
  const auto message = nlohmann::json::parse(reply);
  for (const auto& block : message["blocks"]) {
    if (block["type"] != "actions") continue;
    for (const auto& button : block["elements"]) {
      const Press press = decode_press(button["value"].get<std::string>()).value();
      if (const auto* run = std::get_if<RunText>(&press.action)) commands.push_back(run->text);
    }
  }
  return commands;
}

// A row has the plain commands that its text must equal, or one that it must offer. A row is
// "refused" if its command needs a declared incident or a bot token, which this channel lacks.
void expect_sample(const nlohmann::json& row) {
  constexpr std::int64_t kLater = 1'000'100;
  tests::ChatReplica channel = sample_channel();
  tests::ChatReplica expected = sample_channel();
  const fake::Served result = channel.type(row["text"].get<std::string>(), "U1", kLater);
  EXPECT_TRUE(check_message(result.reply).has_value());
  if (row.contains("offers")) {
    EXPECT_THAT(offered_commands(result.reply),
                testing::Contains(row["offers"].get<std::string>()));
  } else if (row.contains("refused")) {
    const fake::Served plain = expected.type(row["runs"][0].get<std::string>(), "U1", kLater);
    EXPECT_EQ(nlohmann::json::parse(result.reply)["text"],
              nlohmann::json::parse(plain.reply)["text"]);
  } else {
    EXPECT_THAT(result.reply, testing::Not(testing::HasSubstr(slack::phrase::kNothingChanged)));
    for (const auto& command : row["runs"]) expected.type(command.get<std::string>(), "U1", kLater);
  }
  EXPECT_EQ(channel.board(), expected.board());
  if (!result.delta || row["text"] == "undo") return;
  EXPECT_TRUE(channel.type("undo", "U1", kLater + 1).delta.has_value());
  std::vector<std::string> restored = channel.board();
  std::erase_if(restored, [](const std::string& line) { return line.ends_with(" removed"); });
  EXPECT_EQ(restored, sample_channel().board());
}

TEST(SampleInputs, DoWhatTheyMeanAndCanBeUndone) {
  std::ifstream in(tests::source_dir() +
                   "/tests/slack/domain/incident/grammar/typed_commands.jsonl");
  int count = 0;
  for (std::string line; std::getline(in, line); ++count) {
    SCOPED_TRACE(line);
    expect_sample(nlohmann::json::parse(line));
  }
  EXPECT_GE(count, 99);
}

}  // namespace
}  // namespace slack::incident
