#include "slack/fake/web_api.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "slack/workspace/outbound/api_body.h"

namespace {

using nlohmann::json;
using slack::fake::SlackLimits;
using slack::fake::SlackWebApi;
using slack::fake::WebReply;
using std::chrono::seconds;
using testing::HasSubstr;

const crdt::WallTime kApiNow{seconds(1'790'000'000)};

class SlackWebApiTest : public testing::Test {
 protected:
  WebReply reply(std::string_view method, const json& arguments, seconds later = seconds(0)) {
    slack::ApiBody body = slack::api_body(method, arguments.dump());
    return api.call(kApiNow + later, {std::string(method), "Bearer xoxb-1",
                                      std::string(body.content_type), std::move(body.bytes)});
  }

  json call(std::string_view method, const json& arguments, seconds later = seconds(0)) {
    return json::parse(reply(method, arguments, later).body);
  }

  std::string post(const std::string& text, seconds later = seconds(0)) {
    return call("chat.postMessage", {{"channel", "C1"}, {"text", text}}, later)["ts"];
  }

  static json section(const std::string& text) {
    return {{"type", "section"}, {"text", {{"type", "mrkdwn"}, {"text", text}}}};
  }

  SlackWebApi api{"xoxb-1"};
};

TEST_F(SlackWebApiTest, LetsInWhoeverShowsTheToken) {
  EXPECT_THAT(api.call(kApiNow, {"auth.test", "", "", ""}).body, HasSubstr("not_authed"));
  EXPECT_THAT(api.call(kApiNow, {"auth.test", "Bearer xoxb-2", "", ""}).body,
              HasSubstr("invalid_auth"));
  EXPECT_EQ(call("auth.test", json::object())["team_id"], "T1");
}

TEST_F(SlackWebApiTest, ShowsWhatWasPostedChangedAndPinned) {
  const std::string ts = post("first");
  EXPECT_EQ(call("chat.update", {{"channel", "C1"},
                                 {"ts", ts},
                                 {"text", "second"},
                                 {"blocks", {section("*second*")}}})["ok"],
            true);
  EXPECT_EQ(call("pins.add", {{"channel", "C1"}, {"timestamp", ts}})["ok"], true);
  EXPECT_EQ(call("pins.add", {{"channel", "C1"}, {"timestamp", ts}})["error"], "already_pinned");
  ASSERT_EQ(api.messages("C1").size(), 1u);
  const slack::fake::ChannelMessage& board = api.messages("C1").front();
  EXPECT_EQ(board.text, "second");
  EXPECT_THAT(board.blocks, HasSubstr("*second*"));
  EXPECT_TRUE(board.pinned);
  EXPECT_EQ(call("chat.delete", {{"channel", "C1"}, {"ts", ts}})["ok"], true);
  EXPECT_EQ(call("chat.delete", {{"channel", "C1"}, {"ts", ts}})["error"], "message_not_found");
  EXPECT_TRUE(api.messages("C1").empty());
  EXPECT_EQ(api.posted().size(), 1u);
}

TEST_F(SlackWebApiTest, KeepsWhatAnUpdateDoesNotName) {
  const json metadata{{"event_type", "board"}, {"event_payload", {{"id", "7"}}}};
  const std::string ts = call("chat.postMessage", {{"channel", "C1"},
                                                   {"text", "one"},
                                                   {"metadata", metadata},
                                                   {"blocks", {section("one")}}})["ts"];
  call("chat.update", {{"channel", "C1"}, {"ts", ts}, {"text", "two"}});
  EXPECT_THAT(api.messages("C1").front().blocks, HasSubstr("one"));
  EXPECT_EQ(json::parse(api.messages("C1").front().metadata), metadata);
}

TEST_F(SlackWebApiTest, RefusesWhatSlackWouldNotShow) {
  seconds later{0};  // A message a second is no crowd.
  const auto refusal = [&](json message) {
    message["channel"] = "C1";
    return call("chat.postMessage", message, ++later).value("error", "");
  };
  EXPECT_EQ(refusal(json::object()), "no_text");
  EXPECT_EQ(refusal({{"text", std::string(40'001, 'x')}}), "msg_too_long");
  EXPECT_EQ(refusal({{"blocks", json::array({section(std::string(3'001, 'x'))})}}),
            "invalid_blocks");
  EXPECT_EQ(
      refusal({{"blocks",
                json::array({section(std::string(2'900, 'a')), section(std::string(2'900, 'b')),
                             section(std::string(2'900, 'c')), section(std::string(2'900, 'd')),
                             section(std::string(2'900, 'e'))})}}),
      "msg_blocks_too_long");
  EXPECT_EQ(refusal({{"text", "x"}, {"metadata", {{"event_type", "x"}}}}),
            "invalid_metadata_format");
  EXPECT_EQ(call("chat.postMessage", {{"channel", "nowhere"}, {"text", "x"}})["error"],
            "channel_not_found");
  api.expel("C1");
  EXPECT_EQ(refusal({{"text", "x"}}), "not_in_channel");
  EXPECT_EQ(call("chat.postMassage", {{"channel", "C2"}})["error"], "unknown_method");
}

TEST_F(SlackWebApiTest, TurnsTheHistoryPageByPageNewestFirst) {
  for (int i = 1; i <= 5; ++i) api.people().say(kApiNow, "C1", "U1", std::to_string(i));
  call("chat.postEphemeral", {{"channel", "C1"}, {"user", "U1"}, {"text", "only you"}});
  json arguments{{"channel", "C1"}, {"limit", 2}};
  std::string seen;
  for (int page = 0; page < 3; ++page) {
    const json answer = call("conversations.history", arguments);
    for (const json& message : answer["messages"]) seen += message["text"].get<std::string>();
    EXPECT_EQ(answer["has_more"], page < 2);
    if (page < 2) arguments["cursor"] = answer["response_metadata"]["next_cursor"];
  }
  EXPECT_EQ(seen, "54321");
}

TEST_F(SlackWebApiTest, TellsMetadataOnlyWhereAllIsAskedFor) {
  call("chat.postMessage",
       {{"channel", "C1"},
        {"text", "x"},
        {"metadata", {{"event_type", "board"}, {"event_payload", {{"id", "7"}}}}}});
  EXPECT_FALSE(
      call("conversations.history", {{"channel", "C1"}})["messages"][0].contains("metadata"));
  const json all =
      call("conversations.history", {{"channel", "C1"}, {"include_all_metadata", true}});
  EXPECT_EQ(all["messages"][0]["metadata"]["event_payload"]["id"], "7");
}

TEST_F(SlackWebApiTest, ReadingMethodsUnderstandNoJson) {
  const WebReply reply = api.call(kApiNow, {"conversations.history", "Bearer xoxb-1",
                                            "application/json", R"({"channel":"C1"})"});
  EXPECT_THAT(reply.body, HasSubstr("invalid_arguments"));
}

TEST_F(SlackWebApiTest, SaysHowLongToWaitAfterTooManyMessages) {
  for (int i = 0; i < SlackLimits::kMessagesAtOnce; ++i) EXPECT_FALSE(post("x").empty());
  const WebReply refused = reply("chat.postMessage", {{"channel", "C1"}, {"text", "x"}});
  EXPECT_EQ(refused.status, 429);
  EXPECT_EQ(refused.retry_after, seconds(1));
  EXPECT_EQ(call("chat.postMessage", {{"channel", "C2"}, {"text", "x"}})["ok"], true);
  EXPECT_FALSE(post("x", refused.retry_after).empty());
}

TEST_F(SlackWebApiTest, ValidatesOnlyBlocksAndOnlyUpToItsLimit) {
  const std::string blocks =
      R"("blocks": [{"type": "section", "text": {"type": "mrkdwn", "text": "hi"}}])";
  const auto error_of = [&](const std::string& message) {
    return call("blocks.validate", {{"message", message}}).value("error", "");
  };
  EXPECT_EQ(error_of('{' + blocks + '}'), "");
  EXPECT_EQ(error_of('{' + blocks + R"(, "text": "hi"})"), "invalid_message");
  EXPECT_EQ(error_of('{' + blocks + std::string(100'000, ' ') + '}'), "invalid_arguments");
}

TEST(SlackLimits, AMinutesWorthMayComeAtOnceAndNoMore) {
  SlackLimits limits;
  int taken = 0;
  while (limits.take(kApiNow, "chat.update", "C1").count() == 0) ++taken;
  EXPECT_EQ(taken, SlackLimits::per_minute("chat.update"));
  EXPECT_EQ(limits.take(kApiNow + std::chrono::minutes(1), "chat.update", "C1").count(), 0);
}

}  // namespace
