// Stores each answer as a Decision, so that answers from two sides of a partition can be compared.
//
// Its subjects are pages, its parts are alerts if it was given to single ones, and its detail is an
// Answer without the time. It is stored below its first page, and so is merged and purged with it.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/vocabulary/home.h"
#include "slack/runtime/feature/decisions.h"

namespace slack::incident {

inline constexpr std::string_view kClosedTheAlert = "closed the alert";

// The values of Decision::kind. They are stored as numbers.
enum class AnswerDecision : std::uint32_t {
  kUnstated,  // read_answer_decisions() never returns it.
  kAnswer,
  kEndOfSnooze,  // `snooze off`, which unlike `unack` leaves an acknowledgement alone.
};

[[nodiscard]] inline AnswerDecision kind_of_answer(const Decision& decision) {
  return static_cast<AnswerDecision>(decision.kind);
}

[[nodiscard]] Decision decision_of(Answer answer, const std::vector<const Page*>& pages = {});
// For an answer that applies to none of the pages. It concerns those for which it could have, had
// someone on another peer changed them first.
[[nodiscard]] Decision idle_decision_of(const Answer& answer, const Command& command,
                                        std::vector<const Page*> pages);

// Does nothing for a decision without a page.
void write_answer_decision(crdt::Edit& edit, const Decision& decision);
[[nodiscard]] Decisions read_answer_decisions(const crdt::Document& document, const Home& home);

}  // namespace slack::incident
