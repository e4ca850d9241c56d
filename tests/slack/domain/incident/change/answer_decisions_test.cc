#include "slack/domain/incident/change/answer_decisions.h"

#include <gtest/gtest.h>

#include <utility>

namespace slack::incident {
namespace {

AnswerDecision kind_when_read(const Decision& decision) {
  crdt::Document document;
  crdt::Edit edit(document, {1}, {crdt::request_id_of({"request"}), "U1"}, {1});
  write_answer_decision(edit, decision);
  document.apply(edit.finish());
  return kind_of_answer(read_answer_decisions(document, Home(ChannelId{"T1", "C1"})).at(0));
}

TEST(AnswerDecisions, KeepTheirKindWhateverTheirText) {
  const Page page{.id = "p1"};
  const Answer back{.kind = Answer::Kind::kUnacknowledge, .by = "U1"};
  Decision resumed = idle_decision_of(back, Snooze{.duration = {}}, {&page});
  Decision taken_back = idle_decision_of(back, SteerPage{SteerPage::Kind::kUnacknowledge}, {&page});
  std::swap(resumed.text, taken_back.text);
  EXPECT_EQ(kind_when_read(resumed), AnswerDecision::kEndOfSnooze);
  EXPECT_EQ(kind_when_read(taken_back), AnswerDecision::kAnswer);
}

TEST(AnswerDecisions, ThatWereStoredWithoutAKindGetOne) {
  EXPECT_EQ(kind_when_read({.text = "ended the snooze", .subjects = {"p1"}}),
            AnswerDecision::kEndOfSnooze);
  EXPECT_EQ(kind_when_read({.text = "took the answer back", .subjects = {"p1"}}),
            AnswerDecision::kAnswer);
}

}  // namespace
}  // namespace slack::incident
