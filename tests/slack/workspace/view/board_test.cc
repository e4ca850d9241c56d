#include "slack/workspace/view/board.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "slack/workspace/outbound/block_limits.h"
#include "tests/slack/domain/incident/chat_replica.h"

namespace slack::incident {
namespace {

using testing::HasSubstr;
using testing::Not;
using tests::ChatReplica;

DrawnBoard draw(const ChatReplica& channel, Outlook outlook = {3, 3, crdt::WallTime{}}) {
  return draw_board(channel.document, {"T1", "C1"}, Settings::standard(), outlook);
}

void expect_within_limits(const DrawnBoard& board) {
  const nlohmann::json message = {{"text", board.text.fallback},
                                  {"blocks", nlohmann::json::parse(board.text.blocks)}};
  const auto checked = check_message(message.dump());
  EXPECT_TRUE(checked) << checked.error().message;
}

TEST(Board, ShowsUnfinishedTasksWithTheirButtonsAndHowFreshItIs) {
  ChatReplica channel('a');
  channel.type("add disk full on db-3 <@U1> !red");
  channel.type("add restart the proxy");
  channel.type("done 2");
  const DrawnBoard board = draw(channel);
  expect_within_limits(board);
  EXPECT_EQ(board.text.fallback, "*1 unfinished task* of 2");
  EXPECT_THAT(board.text.blocks, HasSubstr("disk full on db-3"));
  EXPECT_THAT(board.text.blocks, HasSubstr("\"value\":\"take 1\""));
  EXPECT_THAT(board.text.blocks, HasSubstr("\"value\":\"done 1\""));
  EXPECT_THAT(board.text.blocks,
              HasSubstr("3 of 3 peers · <!date^0^{time_secs}|Thu 1 Jan 1970 00:00:00 UTC>"));
  EXPECT_THAT(board.text.blocks, Not(HasSubstr("restart the proxy")));
}

TEST(Board, HasButtonsForAsManyTasksAsFitAndCountsTheRest) {
  ChatReplica channel('a');
  channel.type("declare Checkout is down sev 2");
  for (std::size_t i = 0; i < kBoardTasksMax; ++i) channel.type("add task " + std::to_string(i));
  const DrawnBoard full = draw(channel);
  expect_within_limits(full);
  EXPECT_EQ(nlohmann::json::parse(full.text.blocks).size(), kBlocksMax);
  EXPECT_THAT(full.text.blocks, HasSubstr("*SEV2 · Checkout is down*"));
  EXPECT_THAT(full.text.blocks, Not(HasSubstr(" more")));
  channel.type("add one more");
  const DrawnBoard beyond = draw(channel);
  expect_within_limits(beyond);
  EXPECT_THAT(beyond.text.blocks, HasSubstr("… and 1 more"));
}

TEST(Board, StaysWithinSlacksLimitsWhateverTheTasksHold) {
  ChatReplica left('a');
  ChatReplica right('b');
  for (int i = 0; i < 24; ++i) {
    std::string text = "add ";
    for (int j = 0; j < 700; ++j) text += j % 7 == 0 ? "&amp; " : "wort";
    for (int j = 0; j < 12; ++j) text += " <@U0" + std::to_string(100'000'000 + j) + '>';
    left.type({text, "U1", 1'000'000 + i, ""});
  }
  tests::sync(left, right);
  for (int i = 1; i <= 24; ++i) {
    left.type(std::to_string(i) + ": " + std::string(2'500, 'l'), "U1", 1'000'100);
    right.type(std::to_string(i) + ": " + std::string(2'500, 'r'), "U2", 1'000'100);
  }
  tests::sync(left, right);
  const DrawnBoard board = draw(left);
  expect_within_limits(board);
  EXPECT_THAT(board.text.blocks, HasSubstr("Show all open tasks"));
  EXPECT_THAT(board.text.blocks, HasSubstr("has 2 values"));
}

TEST(Board, HashIgnoresTheTimeButChangesDuringAPartition) {
  ChatReplica channel('a');
  channel.type("add one");
  const auto at = [](std::int64_t second) { return crdt::WallTime(std::chrono::seconds(second)); };
  const DrawnBoard first = draw(channel, {3, 3, at(1)});
  EXPECT_EQ(first.hash, draw(channel, {3, 3, at(2)}).hash);
  const DrawnBoard partitioned = draw(channel, {3, 2, at(2)});
  EXPECT_NE(first.hash, partitioned.hash);
  EXPECT_THAT(partitioned.text.blocks, HasSubstr("This side of a split: 2 of 3 peers"));
  channel.type("1 !red");
  EXPECT_NE(first.hash, draw(channel, {3, 3, at(1)}).hash);
}

TEST(Board, SaysSoWhereNothingIsLeftToDo) {
  ChatReplica channel('a');
  EXPECT_EQ(draw(channel).text.fallback, "No tasks yet");
  channel.type("add one");
  channel.type("done 1");
  EXPECT_EQ(draw(channel).text.fallback, "Nothing left to do: the only task is finished");
}

}  // namespace
}  // namespace slack::incident
