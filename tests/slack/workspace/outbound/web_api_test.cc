#include "slack/workspace/outbound/web_api.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "slack/base/ids/slack_id.h"

namespace slack {
namespace {

using nlohmann::json;

TEST(WebApi, AMessageCarriesTheIdOfItsCauseWhereTheHistoryFindsIt) {
  const json posted = json::parse(post_arguments("C1", {"one \"task\"", "[]"}, "abc"));
  EXPECT_EQ(posted["channel"], "C1");
  EXPECT_EQ(posted["text"], "one \"task\"");
  const json page = {{"ok", true},
                     {"messages",
                      {{{"ts", "1503435956.000247"}, {"metadata", posted["metadata"]}},
                       {{"ts", "1503435957.000247"}, {"text", "somebody's"}}}},
                     {"response_metadata", {{"next_cursor", "more"}}}};
  const HistoryPage read = read_history(page.dump());
  ASSERT_EQ(read.effects.size(), 1u);
  EXPECT_EQ(read.effects[0].id, "abc");
  EXPECT_EQ(read.effects[0].ts, "1503435956.000247");
  EXPECT_EQ(read.next, "more");
}

TEST(WebApi, AsksForTheMessagesSinceATime) {
  const crdt::WallTime at(std::chrono::microseconds(1'503'435'956'000'247));
  const json asked = json::parse(history_arguments("C1", at, "x"));
  EXPECT_EQ(asked["oldest"], "1503435956.000247");
  EXPECT_FALSE(asked.contains("latest"));
  EXPECT_EQ(asked["include_all_metadata"], true);
  EXPECT_EQ(asked["cursor"], "x");
}

TEST(WebApi, LeavesOpenWhetherItWasDoneOnlyWhereNobodyKnows) {
  const auto verdict = [](int status, const char* body) {
    return read_answer(status, body).verdict;
  };
  EXPECT_EQ(verdict(0, ""), ApiVerdict::kUnknown);
  EXPECT_EQ(verdict(503, "<html>"), ApiVerdict::kUnknown);
  EXPECT_EQ(verdict(200, "cut of"), ApiVerdict::kUnknown);
  EXPECT_EQ(verdict(200, R"({"ok":false,"error":"internal_error"})"), ApiVerdict::kUnknown);
  EXPECT_EQ(verdict(429, ""), ApiVerdict::kRateLimited);
  EXPECT_EQ(verdict(200, R"({"ok":false,"error":"ratelimited"})"), ApiVerdict::kRateLimited);
  EXPECT_EQ(verdict(200, R"({"ok":true})"), ApiVerdict::kDone);
  EXPECT_EQ(verdict(200, R"({"ok":false,"error":"already_pinned"})"), ApiVerdict::kDone);
  EXPECT_EQ(verdict(200, R"({"ok":false,"error":"message_not_found"})"), ApiVerdict::kNoMessage);
  EXPECT_EQ(verdict(200, R"({"ok":false,"error":"not_in_channel"})"), ApiVerdict::kRefused);
  EXPECT_EQ(verdict(200, R"({"ok":false,"error":"invalid_auth"})"), ApiVerdict::kNoAccess);
  EXPECT_EQ(verdict(200, R"({"ok":false,"error":"a_new_one"})"), ApiVerdict::kRefused);
  EXPECT_EQ(verdict(200, R"({"ok":false})"), ApiVerdict::kRefused);
}

TEST(WebApi, TellsOnePersonWhatACommandWouldHaveBeenAnswered) {
  const std::string reply =
      R"({"response_type":"ephemeral","text":"hm","blocks":[{"type":"divider"}]})";
  const json told = json::parse(ephemeral_arguments("C1", "U1", reply));
  EXPECT_EQ(told, json::parse(
                      R"({"channel":"C1","user":"U1","text":"hm","blocks":[{"type":"divider"}]})"));
}

TEST(WebApi, TakesNothingButATimestampForAMessagesName) {
  EXPECT_TRUE(is_ts("1503435956.000247"));
  for (const char* other : {"", ".", "1.", ".1", "1503435956", "1.2.3", "1503435956.00x"}) {
    EXPECT_FALSE(is_ts(other)) << other;
  }
  EXPECT_EQ(posted_ts(R"({"ok":true,"ts":"../x"})"), "");
}

}  // namespace
}  // namespace slack
