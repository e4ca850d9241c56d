#include "slack/domain/incident/model/click.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/domain/incident/change/apply.h"
#include "slack/workspace/view/respond.h"
#include "tests/slack/domain/incident/chat_replica.h"

namespace slack::incident {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using tests::ChatReplica;

// What stands beside the buttons of the only task.
Seen seen_now(const ChatReplica& channel) {
  const TaskList list = read_tasks(channel.document);
  EXPECT_EQ(list.tasks.size(), 1u);
  return seen_in(channel.document, list.tasks.front().id);
}

// Presses the Done button that stood beside `seen`.
Outcome press_done(ChatReplica& channel, const Seen& seen) {
  const SlashCommand sender = tests::request_of({"done", "U2", 1'000'500, "press"});
  const crdt::LwwTimestamp time{sender.signed_at.time_since_epoch().count()};
  Outcome outcome =
      change_outcome(sender, {{"T1", "C1"}, {sender.signed_at}},
                     {channel.document, {99}, {sender.id, "U2"}, time}, "done", [&](Draft& draft) {
                       apply_field(draft, {{FieldKind::kStatus, seen.task}, "done", seen.status});
                     });
  if (outcome.changes()) {
    EXPECT_EQ(channel.document.apply(outcome.edit->finish()), crdt::Applied::kApplied);
  }
  return outcome;
}

bool is_ahead_of(const ChatReplica& channel, const Seen& seen) {
  return is_ahead(channel.document, {{FieldKind::kStatus, seen.task}, "done", seen.status});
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

TEST(Click, ChangesNoStatusThatItNeverShowed) {
  for (const std::string status : {"red", "canceled"}) {
    ChatReplica channel('a');
    channel.type("add disk full");
    const Seen seen = seen_now(channel);
    channel.type("1 !" + status, "U1", 1'000'400);
    const std::string reply = to_ephemeral_json(*press_done(channel, seen).reply);
    EXPECT_THAT(reply, HasSubstr("#1 has changed in the meantime: <@U1> set !" + status));
    EXPECT_THAT(reply, HasSubstr("Use mine"));
    EXPECT_THAT(channel.board(), ElementsAre("1 " + status + " disk full []"));
    EXPECT_TRUE(press_done(channel, seen_now(channel)).confirmation);
    EXPECT_THAT(channel.board(), ElementsAre("1 done disk full []"));
  }
}

TEST(Click, ThatIsOldHearsThatTheTaskIsDoneAlready) {
  ChatReplica channel('a');
  channel.type("add disk full");
  const Seen seen = seen_now(channel);
  channel.type("done 1", "U1", 1'000'400);
  const Outcome outcome = press_done(channel, seen);
  EXPECT_FALSE(outcome.changes());
  EXPECT_THAT(to_ephemeral_json(*outcome.reply), HasSubstr("already"));
}

TEST(Click, MeansTheTaskThatItStoodBesideWhereAnotherGotItsNumber) {
  ChatReplica left('a');
  ChatReplica right('b');
  left.type("add left");
  const Seen seen = seen_now(left);
  right.type("add right");
  tests::sync(left, right);
  press_done(left, seen);
  EXPECT_THAT(left.board(), ElementsAre("1a done left []", "1b assigned right []"));
}

TEST(Click, KnowsThatThisPeerHasNotHeardOfWhatWasShown) {
  ChatReplica ahead('a');
  ChatReplica behind('b');
  ahead.type("add disk full");
  EXPECT_TRUE(is_ahead_of(behind, seen_now(ahead)));
  behind.pull(ahead);
  EXPECT_FALSE(is_ahead_of(behind, seen_now(ahead)));
  ahead.type("1 !red");
  EXPECT_TRUE(is_ahead_of(behind, seen_now(ahead)));
}

}  // namespace
}  // namespace slack::incident
