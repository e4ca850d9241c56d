#include "simulation/check/boards.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/workspace/outbound/web_api.h"

namespace {

using slack::fake::SlackWebApi;

const crdt::WallTime kNow{std::chrono::seconds(1'790'000'000)};

void post(SlackWebApi& slack, const std::string& channel, std::string_view cause) {
  const slack::MessageText text{"a board", "[]"};
  const auto reply = slack.call(kNow, {"chat.postMessage", "Bearer t", "application/json",
                                       slack::post_arguments(channel, text, cause)});
  ASSERT_THAT(reply.body, testing::HasSubstr("\"ok\":true"));
}

TEST(Boards, FindAMessagePostedTwice) {
  SlackWebApi slack("t");
  simulation::Coverage coverage;
  post(slack, "C1", "first");
  post(slack, "C1", "second");
  EXPECT_EQ(simulation::posted_twice(slack, {}, coverage), "");
  post(slack, "C1", "first");
  EXPECT_THAT(simulation::posted_twice(slack, {}, coverage), testing::HasSubstr("first"));
  EXPECT_NE(simulation::posted_twice(slack, {.lost = {"board/T1/C2"}}, coverage), "");
  EXPECT_EQ(simulation::posted_twice(slack, {.lost = {"board/T1/C1"}}, coverage), "");
  EXPECT_EQ(coverage.count(simulation::Check::kMessageIsPostedOnce).excused, 1U);
}

TEST(Boards, FindTheBlockIdOfAButton) {
  const slack::MessageText text{
      "a board",
      R"([{"type":"actions","block_id":"3f2a","elements":[{"type":"button","value":"done 3",)"
      R"("action_id":"done","text":{"type":"plain_text","text":"Done"}}]}])"};
  SlackWebApi slack("t");
  const auto reply = slack.call(kNow, {"chat.postMessage", "Bearer t", "application/json",
                                       slack::post_arguments("C1", text, "cause")});
  ASSERT_THAT(reply.body, testing::HasSubstr("\"ok\":true"));
  EXPECT_EQ(simulation::block_id_of_button(slack, "C1", "done 3"), "3f2a");
  EXPECT_EQ(simulation::block_id_of_button(slack, "C1", "done 4"), "");
  EXPECT_EQ(simulation::block_id_of_button(slack, "C2", "done 3"), "");
}

}  // namespace
