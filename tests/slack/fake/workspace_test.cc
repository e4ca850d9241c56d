#include "slack/fake/workspace.h"

#include <gtest/gtest.h>

#include "slack/base/markup/reply_phrases.h"
#include "slack/workspace/inbound/http.h"
#include "slack/workspace/inbound/request.h"

namespace {

using slack::fake::ReplyKind;
using slack::fake::SlackWorkspace;

const crdt::WallTime kPostedAt{std::chrono::seconds(1'790'000'000)};

TEST(SlackWorkspace, SignsWhatMusterTakesForASlashCommand) {
  const auto made =
      SlackWorkspace("secret").sign({"U1", "C1", "add disk full & more", 7}, kPostedAt);
  slack::Verifier verifier("secret");
  const slack::HttpRequest http{"POST",
                                slack::kCommandsPath,
                                "application/x-www-form-urlencoded",
                                {made.timestamp, 1},
                                {made.signature, 1},
                                made.body};
  const auto parsed = slack::read_http_request(http, verifier, kPostedAt);
  const auto* command = std::get_if<slack::SlashCommand>(&parsed);
  ASSERT_NE(command, nullptr);
  EXPECT_EQ(command->text, "add disk full & more");
  EXPECT_EQ(command->id, SlackWorkspace::request_id(7));
}

TEST(SlackWorkspace, TellsChangesFromAnswersFromRefusals) {
  EXPECT_EQ(SlackWorkspace::classify_reply(200, R"({"text":"Added *#7b*"})"), ReplyKind::kChanged);
  EXPECT_EQ(SlackWorkspace::classify_reply(200, R"({"text":"Changed #7"})"), ReplyKind::kChanged);
  EXPECT_EQ(SlackWorkspace::classify_reply(200, R"({"text":"Nothing changed #7"})"),
            ReplyKind::kUnchanged);
  EXPECT_EQ(SlackWorkspace::classify_reply(401, "Refused"), ReplyKind::kRefused);
  EXPECT_EQ(SlackWorkspace::classify_reply(200, slack::phrase::kReadOnly), ReplyKind::kRefused);
  EXPECT_EQ(SlackWorkspace::added_label(R"({"text":"Added *#7b*"})"), "7b");
}

}  // namespace
