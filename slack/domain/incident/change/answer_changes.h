// Stores what people say to pages: acknowledge, snooze, escalate, reassign, take back or cancel.
//
// A page only records the answer. slack/domain/alert/decide/attention.h derives the next page.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/change/page_choice.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

inline constexpr std::string_view kPeerOutOfReach =
    "A Muster peer is out of reach, so it may still page others.";
inline constexpr std::string_view kNoFurtherStep =
    "There is no further step to escalate to. Name someone, as in `escalate to @ann`.";

// REQUIRES is_answer().
[[nodiscard]] Answer::Kind answer_kind_of(const Command& command);
// Without a page to pass on, a command that names someone pages them.
[[nodiscard]] std::optional<StartPage> page_in_place_of(const Command& command);
// Returns the actor's answer as of now, or nothing if it has refused the draft. REQUIRES
// is_answer().
[[nodiscard]] std::optional<Answer> answer_of(Draft& draft, const Command& command);
// The event for an answer to the page for `target`.
[[nodiscard]] Event answer_event(const Answer& answer, std::string target, std::string page = {});

// For the reply to an acknowledgement that replaces the one by `former`. Returns markup.
[[nodiscard]] std::string takeover_text(const std::string& former);

// Returns markup. REQUIRES a target.
[[nodiscard]] std::string paging_goes_on(const EntryNames& entries,
                                         const std::set<std::string>& targets);
[[nodiscard]] Offer offer_to_acknowledge_all();

// Returns why passing a page on may not wake anyone, as markup, or "".
[[nodiscard]] std::string caveat_of(const Situation& situation, const Answer& answer, bool is_quiet,
                                    bool is_held);
// Whether `escalate` has a step to go to that would notify someone besides its author.
[[nodiscard]] bool has_further_step(const Page& page, const std::string& author,
                                    const HasAnyoneFrom& has_anyone_from);
// Call it last in a change from outside the incident's channel, which would otherwise suggest that
// its actor is in that channel.
void mark_as_visit(FeatureContext& context, Draft& draft);

// Whether one of a page's alerts may still fire.
using HasFiringAlerts = std::function<bool(const Page&)>;

// Returns those of `pages` that the command applies to.
[[nodiscard]] std::vector<const Page*> pages_to_answer(std::vector<const Page*> pages,
                                                       const Command& command, crdt::WallTime now,
                                                       const HasFiringAlerts& is_firing);
void answer_page(Draft& draft, const Page& page, Answer answer);
// Whether a snooze has followed the page's acknowledgement, or its alerts may be paging again. The
// same person can then acknowledge it once more.
[[nodiscard]] bool is_answer_outdated(const crdt::Document& document, const Page& page);
// Only renews it if that is the actor's latest answer. `replaces` is the time of an answer that
// is stored elsewhere, and that this one follows.
void acknowledge_page(Draft& draft, const Page& page, crdt::WallTime replaces = {});

// Answers the result of choose_pages(), and says what still rings.
void answer_pages(Draft& draft, const Command& command);
// Pauses either pages or the reminders. See Snooze::Subject.
void run_snooze(Draft& draft, const Snooze& snooze);
// Call it after a request's changes. Work does not answer a page, so this tells the actor if one of
// the incident's still rings them.
void remind_of_own_page(Draft& draft);

}  // namespace slack::incident
