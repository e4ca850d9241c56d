#include "slack/incident/model/click.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/slack/incident/channel.h"

namespace slack::incident {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using tests::Channel;

// What stands beside the buttons of the only task.
Seen seen_now(const Channel& channel) {
  const TaskList list = read_tasks(channel.document);
  EXPECT_EQ(list.tasks.size(), 1u);
  return seen_in(channel.document, list.tasks.front().id);
}

// Presses a button that stood beside `seen`.
HandlerResult press(Channel& channel, const Seen& seen, const std::string& value,
                    const std::string& user = "U2", std::int64_t at = 1'000'500) {
  HandlerContext context;
  context.self = {99};
  context.now = crdt::WallTime(std::chrono::seconds(at));
  context.seen = &seen;
  HandlerResult result =
      handle(tests::request_of({value, user, at, "press"}), channel.document, context);
  if (result.delta) {
    EXPECT_EQ(channel.document.apply(*result.delta), crdt::Applied::kApplied);
  }
  return result;
}

TEST(Click, ReadsWhatItWrote) {
  for (const Seen& seen : {Seen{"3f2a", {}}, Seen{"3f2a", {{{7}, 1}, {{~0ull}, 12}}}}) {
    EXPECT_EQ(decode_seen(encode(seen)), seen);
  }
  EXPECT_LE(encode({std::string(16, 'f'), std::vector<crdt::Dot>(kDotsMax, {{1}, ~0ull})}).size(),
            255u);
  for (const char* other : {"", " ", "a b", "a 0000000000000001.", "a 0000000000000001.x"}) {
    EXPECT_FALSE(decode_seen(other)) << other;
  }
}

TEST(Click, DoesWhatTheCommandDoes) {
  Channel channel('a');
  channel.type("add disk full");
  const Seen seen = seen_now(channel);
  EXPECT_FALSE(press(channel, seen, "take 1").remarks);
  EXPECT_THAT(channel.board(), ElementsAre("1 assigned disk full [U2]"));
}

TEST(Click, ChangesNoStatusThatItNeverShowed) {
  Channel channel('a');
  channel.type("add disk full");
  const Seen seen = seen_now(channel);
  channel.type("1 !red", "U1", 1'000'400);
  const HandlerResult result = press(channel, seen, "done 1");
  EXPECT_FALSE(result.delta);
  EXPECT_TRUE(result.remarks);
  EXPECT_THAT(result.reply, HasSubstr("#1 was set !red by"));
  EXPECT_THAT(result.reply, HasSubstr("/ir done 1"));
  EXPECT_THAT(channel.board(), ElementsAre("1 red disk full []"));
  EXPECT_TRUE(press(channel, seen_now(channel), "done 1").delta);
}

// A task that was canceled meanwhile was not done.
TEST(Click, ThatIsOldLeavesACanceledTaskCanceled) {
  Channel channel('a');
  channel.type("add disk full");
  const Seen seen = seen_now(channel);
  channel.type("cancel 1", "U1", 1'000'400);
  const HandlerResult result = press(channel, seen, "done 1");
  EXPECT_FALSE(result.delta);
  EXPECT_THAT(result.reply, HasSubstr("#1 was set !canceled by"));
  EXPECT_THAT(channel.board(), ElementsAre("1 canceled disk full []"));
}

TEST(Click, ThatIsOldHearsThatTheTaskIsDoneAlready) {
  Channel channel('a');
  channel.type("add disk full");
  const Seen seen = seen_now(channel);
  channel.type("done 1", "U1", 1'000'400);
  const HandlerResult result = press(channel, seen, "done 1");
  EXPECT_FALSE(result.delta);
  EXPECT_THAT(result.reply, HasSubstr("already"));
}

TEST(Click, MeansTheTaskThatItStoodBesideWhereAnotherGotItsNumber) {
  Channel left('a');
  Channel right('b');
  left.type("add left");
  const Seen seen = seen_now(left);
  right.type("add right");
  tests::sync(left, right);
  press(left, seen, "done 1");
  EXPECT_THAT(left.board(), ElementsAre("1a done left []", "1b assigned right []"));
}

TEST(Click, KnowsThatThisPeerHasNotHeardOfWhatWasShown) {
  Channel ahead('a');
  Channel behind('b');
  ahead.type("add disk full");
  EXPECT_EQ(judge(behind.document, seen_now(ahead)), Sight::kAhead);
  behind.pull(ahead);
  EXPECT_EQ(judge(behind.document, seen_now(ahead)), Sight::kCurrent);
  ahead.type("1 !red");
  EXPECT_EQ(judge(behind.document, seen_now(ahead)), Sight::kAhead);
}

}  // namespace
}  // namespace slack::incident
