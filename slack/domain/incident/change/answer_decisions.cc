#include "slack/domain/incident/change/answer_decisions.h"

#include <array>
#include <utility>

#include "crdt/base/duration.h"
#include "slack/base/ids/person_id.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {

Decision decision_of(Answer answer, const std::vector<const Page*>& pages) {
  constexpr std::array kTexts{"acknowledged the page", "snoozed the page",     "escalated the page",
                              "reassigned the page",   "took the answer back", "canceled the page"};
  Decision decision{std::exchange(answer.at, {}), answer.by,
                    kTexts.at(static_cast<std::size_t>(answer.kind))};
  if (answer.kind == Answer::Kind::kSnooze)
    decision.text += " for " + crdt::compact_duration(answer.duration);
  if (const PersonId target(answer.target); !answer.target.empty())
    decision.text += " to " + (target.is_person() ? target.mention() : answer.target);
  for (auto page = pages.rbegin(); page != pages.rend(); ++page)
    decision.subjects.push_back((*page)->id);
  decision.detail = pack(answer);
  decision.kind = std::to_underlying(AnswerDecision::kAnswer);
  decision.adds_up =
      answer.kind == Answer::Kind::kEscalate || answer.kind == Answer::Kind::kAcknowledge;
  return decision;
}

Decision idle_decision_of(const Answer& answer, const Command& command,
                          std::vector<const Page*> pages) {
  const bool takes_back = answer.kind == Answer::Kind::kUnacknowledge;
  std::erase_if(pages, [&](const Page* page) {
    return page->acknowledgements.empty() && !(takes_back && page->awaits_answer());
  });
  Decision decision = decision_of(answer, pages);
  if (takes_back && std::holds_alternative<Snooze>(command)) {
    decision.text = "ended the snooze";
    decision.kind = std::to_underlying(AnswerDecision::kEndOfSnooze);
  }
  decision.is_idle = true;
  return decision;
}

void write_answer_decision(crdt::Edit& edit, const Decision& decision) {
  if (decision.subjects.empty()) return;
  const std::string& page = decision.subjects.front();
  write_decision(edit, decision,
                 page.starts_with(kServicePageMark) ? kServicePagesPath : kPagesPath,
                 page_path(page, kDecisionsPath));
}

Decisions read_answer_decisions(const crdt::Document& document, const Home& home) {
  Decisions all = read_decisions(document, home.is_service() ? kServicePagesPath : kPagesPath);
  // Release 0.6.0 has stored only the text.
  for (Decision& one : all) {
    if (kind_of_answer(one) != AnswerDecision::kUnstated) continue;
    one.kind = std::to_underlying(one.text == "ended the snooze" ? AnswerDecision::kEndOfSnooze
                                                                 : AnswerDecision::kAnswer);
  }
  return all;
}

}  // namespace slack::incident
