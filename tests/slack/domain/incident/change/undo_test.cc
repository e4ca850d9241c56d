#include "slack/domain/incident/change/undo.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/domain/incident/model/incident.h"
#include "tests/slack/domain/incident/chat_replica.h"

namespace slack::incident {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using tests::ChatReplica;

std::vector<std::string> visible_state(const ChatReplica& channel) {
  std::vector<std::string> state = channel.board();
  std::erase_if(state, [](const std::string& line) { return line.ends_with(" removed"); });
  const Incident incident = read_incident(channel.document, {"T1", "C1"});
  for (const Field* field :
       {&incident.title, &incident.severity, &incident.lead, &incident.update}) {
    state.emplace_back(field->value());
  }
  for (const auto& [role, user] : incident.roles) state.emplace_back(user);
  state.emplace_back(incident.declared ? incident.phase_name() : "undeclared");
  state.push_back(std::to_string(unix_seconds(incident.snoozed_until)));
  return state;
}

TEST(Undo, StepsBackThroughEveryKindOfChange) {
  ChatReplica a('a');
  std::int64_t now = 1'000'000;
  std::vector<std::vector<std::string>> states;
  for (const char* text : {"one <@U2>\ntwo !red",
                           "1: see <https://x.example|this>",
                           "1 !yellow <@U3> -<@U2>",
                           "take 2",
                           "drop 2",
                           "reassign 1 <@U4>",
                           "done 1",
                           "reopen 1",
                           "cancel 2",
                           "top 2",
                           "remove 2",
                           "restore 2",
                           "declare Down sev 2 <@U2>",
                           "title: Very down",
                           "sev 1",
                           "lead me",
                           "role comms <@U3>",
                           "status identified a bad deploy",
                           "update: rolling back",
                           "snooze",
                           "resolve: fixed",
                           "reopen"}) {
    states.push_back(visible_state(a));
    ASSERT_TRUE(a.type(text, "U1", ++now).delta.has_value()) << text;
    ASSERT_NE(visible_state(a), states.back()) << text;
  }
  for (; !states.empty(); states.pop_back()) {
    a.type("undo", "U1", ++now);
    ASSERT_EQ(visible_state(a), states.back()) << states.size();
  }
  EXPECT_THAT(a.type("undo", "U1", ++now).reply, HasSubstr("You have no change"));
}

TEST(Undo, RemovesANoteFromTheTimeline) {
  ChatReplica a('a');
  a.type("note the password is hunter2");
  EXPECT_THAT(a.type("timeline").reply, HasSubstr("hunter2"));
  a.type("undo");
  EXPECT_THAT(a.type("timeline").reply, testing::Not(HasSubstr("hunter2")));
}

TEST(Undo, TouchesNeitherOthersChangesNorWhatTheyChangedSince) {
  ChatReplica a('a');
  a.type("add one", "U3");
  a.type("1 !red me", "U1", 1'000'100);
  a.type("1 !green", "U2", 1'000'200);
  EXPECT_THAT(a.type("undo", "U1", 1'000'300).reply, HasSubstr("#1 has changed in the meantime"));
  EXPECT_THAT(a.board(), ElementsAre("1 green one []"));
}

TEST(Undo, HidesNothingThatOthersHaveBuiltOn) {
  ChatReplica a('a');
  a.type("add one");
  a.type("1 !red", "U2", 1'000'100);
  EXPECT_THAT(a.type("undo", "U1", 1'000'200).reply, HasSubstr("Remove it anyway"));
  EXPECT_THAT(a.board(), ElementsAre("1 red one []"));
  a.type("declare Down", "U1", 1'000'300);
  a.type("sev 1", "U2", 1'000'400);
  EXPECT_THAT(a.type("undo", "U1", 1'000'500).reply, HasSubstr("did not withdraw"));
}

TEST(Undo, HasOneEffectWhenItIsRetried) {
  ChatReplica a('a');
  a.type("add one");
  a.type("1 !red");
  a.type("1 !green");
  for (int i = 0; i < 3; ++i) a.type(tests::Typed{"undo", "U1", 1'000'001, "trigger"});
  EXPECT_THAT(a.board(), ElementsAre("1 red one []"));
}

TEST(Undo, AsksFirstDuringAPartition) {
  ChatReplica a('a');
  a.type("add one");
  a.partitioned = true;
  const fake::Served result = a.type("undo");
  EXPECT_FALSE(result.delta.has_value());
  EXPECT_THAT(result.reply, HasSubstr("Do you want to undo it?"));
}

}  // namespace
}  // namespace slack::incident
