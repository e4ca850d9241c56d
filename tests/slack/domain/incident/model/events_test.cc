#include "slack/domain/incident/model/events.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "slack/base/markup/markup.h"
#include "slack/domain/incident/change/press.h"
#include "slack/domain/incident/model/history.h"
#include "slack/workspace/view/forms.h"
#include "tests/slack/domain/incident/chat_replica.h"

namespace slack::incident {
namespace {

using testing::ElementsAre;
using tests::ChatReplica;

// "task.edited U1 old>new".
std::vector<std::string> event_lines(const std::vector<crdt::Bytes>& records) {
  std::vector<std::string> lines;
  for (const Activity& activity : to_history(records)) {
    for (const Event& event : activity.events) {
      lines.push_back(std::string(name_of(event.type)) + ' ' + activity.actor + ' ' + event.before +
                      '>' + event.after);
    }
  }
  return lines;
}

TEST(IncidentEvents, HaveTheActorAndTheOldAndNewValues) {
  ChatReplica a('a');
  a.type("add one <@U2>");
  a.type("1: two", "U2");
  a.type("sev 2", "U3");
  a.type("resolve", "U3");
  a.type("done 1");
  EXPECT_THAT(event_lines(a.timeline),
              ElementsAre("task.added U1 >one", "task.assigned U1 0>1", "task.edited U2 one>two",
                          "incident.declared U3 0>1", "incident.severity_changed U3 >2",
                          "incident.resolved U3 investigating>resolved", "followup.created U3 >",
                          "task.finished U1 assigned>done"));
}

TEST(IncidentEvents, AreInCausalOrderEvenIfTimestampsAreNot) {
  ChatReplica a('a');
  ChatReplica b('b');
  a.type("add one", "U1", 1'000'050);
  b.pull(a);
  b.type("1 !red", "U2", 1'000'040);
  a.type("note meanwhile", "U1", 1'000'055);
  b.type("1 !green", "U2", 1'000'060);
  tests::sync(a, b);
  EXPECT_THAT(event_lines(a.timeline),
              ElementsAre("task.added U1 >one", "task.status_changed U2 assigned>red",
                          "note.added U1 >meanwhile", "task.status_changed U2 red>green"));
  EXPECT_EQ(to_history(a.timeline), to_history(b.timeline));
}

TEST(IncidentEvents, CountOnceIfTwoPeersHandledTheRequest) {
  ChatReplica a('a');
  ChatReplica b('b');
  b.type("add other");
  a.type(tests::Typed{"note once", "U1", 1'000'000, "trigger"});
  b.type(tests::Typed{"note once", "U1", 1'000'060, "trigger"});
  tests::sync(a, b);
  EXPECT_THAT(event_lines(a.timeline), testing::Contains("note.added U1 >once").Times(1));
}

TEST(IncidentEvents, AreDerivedFromTheEntriesOfTheFirstRelease) {
  ChatReplica a('a');
  a.type("add one");
  a.type("done 1", "U2", 1'000'001);
  std::erase_if(a.timeline, is_activity);
  EXPECT_THAT(event_lines(a.timeline), ElementsAre("task.added U1 >one", "task.finished U2 >done"));
  EXPECT_THAT(a.type("timeline").reply, testing::HasSubstr("<@U2> ran “done 1”"));
}

RC_GTEST_PROP(IncidentCodecs, ReadBackAnActivity, (std::string text, std::uint64_t number)) {
  const auto type = static_cast<EventType>(number % 32);
  const Activity activity{{number, 1}, crdt::WallTime(std::chrono::seconds(number % 2'000'000'000)),
                          "U1",        {number, 7},
                          {3, number}, {{type, "t", "7b", text, "", text, "U2"}}};
  const crdt::Bytes value = activity_record("channel/T1/C1", activity).value;
  RC_ASSERT(decode_activity(value).value() == activity);
  RC_ASSERT(!decode_activity(value.substr(0, number % value.size())).has_value());
}

RC_GTEST_PROP(IncidentCodecs, ReadBackAPress, (std::uint64_t number)) {
  const auto text = *rc::gen::element<std::string>("", "a \"b\" é\n", "{}");
  const auto kind = static_cast<FieldKind>(number % 15);
  const bool has_subject = kind == FieldKind::kAssignee || kind == FieldKind::kRole ||
                           kind == FieldKind::kPlaybook || kind == FieldKind::kPinned;
  const FieldId field{kind, kind < FieldKind::kDeclared ? "3f2a" : "", has_subject ? "x y" : ""};
  for (const Press& press :
       {Press{}, Press{RunText{text, {number, 2}}, "C1"}, Press{SetField{field, text}},
        Press{SetField{field, text, FieldVersion{{{1}, number}}}},
        Press{UndoRequest{{number, 1}, crdt::WallTime(std::chrono::seconds(number % 1000))}}}) {
    RC_ASSERT(decode_press(encode(press)) == std::optional(press));
  }
}

RC_GTEST_PROP(IncidentCodecs, ImplyTheSameMarkupOnTheFastPath, (const std::string& bytes)) {
  std::string plain = bytes;
  for (char& c : plain) c = static_cast<char>(' ' + static_cast<unsigned char>(c) % 95);
  plain += *rc::gen::element<std::string>("", " ", " http://x.example", " @U012AB3CD");
  RC_ASSERT(implied_markup(plain) == markup_from_plain(plain));
}

RC_GTEST_PROP(IncidentCodecs, RefuseOrReadAnyBytes, (const std::string& bytes)) {
  const auto press = decode_press(bytes);
  if (press) RC_ASSERT(decode_press(encode(*press)) == press);
  const auto field = FieldId::from_path("t/" + bytes);
  if (field) RC_ASSERT(field->path() == "t/" + bytes);
  RC_ASSERT(!decode_form_state('"' + bytes).has_value());
}

}  // namespace
}  // namespace slack::incident
