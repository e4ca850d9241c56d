#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>

#include "slack/base/text/form.h"
#include "tests/node/replica/workspace.h"

namespace {

using namespace std::chrono_literals;
using nlohmann::json;
using testing::HasSubstr;
using tests::Workspace;

// Returns the request for `user` pressing the board's first button labeled `words`. `trigger`
// identifies the press.
tests::SignedCommand press(Workspace& work, const std::string& words, const std::string& user,
                           const std::string& trigger) {
  for (const json& block : json::parse(work.board().at(0).blocks)) {
    if (block["type"] != "actions") continue;
    for (json button : block["elements"]) {
      if (button["text"]["text"] != words) continue;
      button["block_id"] = block["block_id"];
      const json payload = {{"type", "block_actions"},
                            {"api_app_id", "A1"},
                            {"team", {{"id", "T1"}}},
                            {"enterprise", nullptr},
                            {"is_enterprise_install", false},
                            {"user", {{"id", user}, {"username", "name-of-" + user}}},
                            {"channel", {{"id", "C1"}}},
                            {"trigger_id", trigger},
                            {"actions", {button}}};
      return work.cluster.sign(slack::form_encode("payload", payload.dump()));
    }
  }
  ADD_FAILURE() << "the board has no button " << words;
  return {};
}

std::string list(Workspace& work, std::size_t node) { return work.cluster.type(node, "list all"); }

TEST(BoardButtons, ApplyOnceWhicheverPeerGetsTheRetry) {
  Workspace work(2);
  work.cluster.type(0, "add disk full");
  work.cluster.pass(5s);
  const auto taken = press(work, "Take", "U2", "press-1");
  EXPECT_EQ(work.cluster.ask(0, taken), "");
  EXPECT_THAT(list(work, 1), HasSubstr("<@U2>"));
  work.cluster.type(1, "1 -<@U2>");
  EXPECT_EQ(work.cluster.ask(1, taken), "");
  EXPECT_THAT(list(work, 0), testing::Not(HasSubstr("<@U2>")));
  EXPECT_EQ(work.count("chat.postEphemeral"), 0u);
  work.cluster.pass(5s);
  EXPECT_THAT(work.board()[0].blocks, HasSubstr("disk full"));
}

TEST(BoardButtons, DoNotOverwriteAnUnseenChangeAndNotifyTheUser) {
  Workspace work(2);
  work.cluster.type(0, "add disk full");
  work.cluster.pass(5s);
  const auto stale = press(work, "Done", "U2", "press-1");
  work.cluster.type(1, "1 !red");
  EXPECT_EQ(work.cluster.ask(0, stale), "");
  EXPECT_THAT(list(work, 0), HasSubstr("!red"));
  EXPECT_EQ(work.count("chat.postEphemeral"), 1u);
  work.cluster.pass(5s);
  work.cluster.ask(0, press(work, "Done", "U2", "press-2"));
  EXPECT_THAT(list(work, 0), HasSubstr("!done"));
}

TEST(BoardButtons, DelayTheirRepliesDuringARateLimit) {
  Workspace work(1);
  work.cluster.type(0, "add disk full");
  work.cluster.pass(5s);
  const auto first = press(work, "Done", "U2", "press-1");
  const auto second = press(work, "Done", "U2", "press-2");
  const auto third = press(work, "Done", "U2", "press-3");
  work.cluster.type(0, "1 !red");
  work.fault = Workspace::Fault::kRateLimited;
  work.cluster.ask(0, first);
  work.cluster.ask(0, second);
  EXPECT_EQ(work.count("chat.postEphemeral"), 1u);
  work.cluster.pass(11s);
  EXPECT_EQ(work.count("chat.postEphemeral"), 2u);
  work.cluster.pass(11s);
  work.cluster.ask(0, third);
  EXPECT_EQ(work.count("chat.postEphemeral"), 3u);
}

TEST(BoardButtons, WaitUntilThePeerHasTheVersionThatTheBoardShows) {
  Workspace work(2);
  work.cluster.type(0, "add disk full");
  work.cluster.pass(5s);
  work.cluster.cut(0, 1);
  work.cluster.type(0, "1 !red");
  work.cluster.pass(40s);
  ASSERT_THAT(work.board()[0].blocks, HasSubstr("!red"));
  const auto pressed =
      work.cluster.submit(1, work.cluster.request(press(work, "Done", "U2", "press-1")));
  work.cluster.pass(500ms);
  EXPECT_EQ(work.cluster.reply(1, pressed), nullptr);
  work.cluster.pass(1s);  // The change does not arrive within a second.
  ASSERT_NE(work.cluster.reply(1, pressed), nullptr);
  EXPECT_EQ(work.count("chat.postEphemeral"), 1u);
  EXPECT_THAT(list(work, 1), testing::Not(HasSubstr("!done")));
}

}  // namespace
