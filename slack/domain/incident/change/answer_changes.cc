#include "slack/domain/incident/change/answer_changes.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/change/answer_decisions.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/change/page_changes.h"
#include "slack/domain/incident/change/task_commands.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

using AnswerKind = Answer::Kind;

bool is_closed_in(const Draft& draft) { return draft.value({FieldKind::kPhase}) == kResolved; }

// A slow clock must not date an answer before the page, or before the answer that it replaces. Nor
// may it have their time: peers count from when they first saw a time that is in the future.
crdt::WallTime time_of_answer(const Draft& draft, const Page& page, crdt::WallTime replaces = {}) {
  const crdt::WallTime earlier = page.latest_answer().value_or(Answer()).at;
  return std::max(draft.situation().now.cluster_time,
                  std::max({earlier, replaces, page.start.at}) + std::chrono::microseconds(1));
}

// For a command that applies to none of the pages that it is about.
std::string why_nothing_is_answered(const PageList& scope, AnswerKind kind) {
  if (scope.empty()) return "This incident has no page that this applies to.";
  if (std::ranges::any_of(scope, &Page::held))
    return "Nobody is being paged, because a maintenance window holds the page.";
  if (kind == AnswerKind::kUnacknowledge) return "There is no answer to take back.";
  const std::string by = acknowledger_of(*scope.back());
  if (by.empty()) return "That page has ended.";
  return (PersonId(by).is_person() ? PersonId(by).mention() : by) +
         " has already acknowledged the page.";
}

// An answer to one page also ends the others of its chain, once the pager has seen it.
bool ends_with_answer(const Page& page, const PageList& answered) {
  return std::ranges::any_of(answered, [&](const Page* one) {
    if (!page.has_alerts) return one->start.request == page.start.request;
    const std::vector<PagedAlert>& alerts = page.alerts.first;
    const bool is_one_chain = policy_or_target_of(*one) == policy_or_target_of(page);
    const auto is_covered = [&](const PagedAlert& alert) {
      return std::ranges::contains(one->alerts.first, alert.id, &PagedAlert::id);
    };
    return one->id == page.id ||
           (is_one_chain && !alerts.empty() && std::ranges::all_of(alerts, is_covered));
  });
}

void tell_what_rings_actor(Draft& draft, const PageList& answered) {
  std::string line = draft.situation().still_ringing(
      draft.actor(), [&](const Page& page) { return ends_with_answer(page, answered); });
  if (!line.empty()) draft.tell(std::move(line), {offer_to_acknowledge_all()});
}

// Only a command that has done nothing gets buttons for the pages of others.
void tell_what_goes_on(Draft& draft, const std::vector<Page>& pages, const PageList& answered,
                       const Command& command) {
  PageList others;
  for (const Page& page : pages) {
    if (is_ringing(page) && !ends_with_answer(page, answered)) others.push_back(&page);
  }
  std::vector<Offer> offers;
  if (answered.empty()) offers = offers_for_pages(draft, pages, command, others);
  if (!others.empty())
    draft.tell(paging_goes_on(draft.situation().entries, targets_of(others)), std::move(offers));
  tell_what_rings_actor(draft, answered);
}

// After `snooze off` has resumed only the reminders.
void tell_what_stays_snoozed(Draft& draft, const std::vector<Page>& pages, const Snooze& resume) {
  PageList snoozed;
  for (const Page& page : pages) {
    if (page.is_snoozed(draft.situation().now.cluster_time)) snoozed.push_back(&page);
  }
  std::vector<Offer> offers = offers_for_pages(draft, pages, resume, snoozed);
  if (!offers.empty()) draft.tell("The page stays snoozed.", std::move(offers));
}

void renew_acknowledgement(Draft& draft, const Page& page) {
  const std::optional<Answer> latest = page.latest_answer();
  if (!latest || latest->kind != AnswerKind::kAcknowledge) return;
  if (!page.has_alerts && !page.start.target.empty()) return;
  const crdt::WallTime now = draft.situation().now.cluster_time;
  if (draft.situation().safeguards().is_renewable(now - latest->at))
    draft.edit().write(page_path(page.id, "renewed", draft.actor()), pack(now));
}

// A colleague's acknowledgement takes the alerts over, so that its reminder goes to them.
void take_over_pages(Draft& draft, const PageList& pages) {
  std::set<std::string> targets;
  for (const Page* page : pages) {
    draft.edit().write(page_path(page->id, "ack", draft.actor()),
                       pack(time_of_answer(draft, *page)));
    if (targets.insert(page->start.target).second)
      draft.record(answer_event({}, page->start.target, page->id));
  }
  draft.tell(takeover_text(acknowledger_of(*pages.back())));
}

}  // namespace

Answer::Kind answer_kind_of(const Command& command) {
  constexpr std::array kSteered{AnswerKind::kEscalate, AnswerKind::kReassign,
                                AnswerKind::kUnacknowledge, AnswerKind::kCancel};
  if (const auto* steer = std::get_if<SteerPage>(&command))
    return kSteered.at(static_cast<std::size_t>(steer->kind));
  const auto* snooze = std::get_if<Snooze>(&command);
  if (snooze == nullptr) return AnswerKind::kAcknowledge;
  return snooze->duration.count() > 0 ? AnswerKind::kSnooze : AnswerKind::kUnacknowledge;
}

std::optional<StartPage> page_in_place_of(const Command& command) {
  const auto* steer = std::get_if<SteerPage>(&command);
  if (steer == nullptr || (steer->user.empty() && steer->name.empty()) || !steer->page_for.empty())
    return std::nullopt;
  return steer->user.empty() ? StartPage{.name = steer->name} : StartPage{{steer->user}};
}

std::optional<Answer> answer_of(Draft& draft, const Command& command) {
  const Situation& situation = draft.situation();
  Answer answer{answer_kind_of(command), situation.now.cluster_time, draft.actor()};
  if (const auto* snooze = std::get_if<Snooze>(&command)) answer.duration = snooze->duration;
  if (answer.kind == AnswerKind::kCancel)
    answer.duration = situation.safeguards().mute_after_resolve;
  const auto* steer = std::get_if<SteerPage>(&command);
  if (steer == nullptr) return answer;
  answer.target = steer->user.empty() ? steer->name : require_user(draft, steer->user).value_or("");
  if (!situation.is_member(draft.actor())) {
    draft.refuse({std::string(kGuestPagesNobody)});
  } else if (!steer->user.empty() && !PersonId(answer.target).is_person()) {
    draft.refuse({"I can page people and policies, but not groups."});
  } else if (!answer.target.empty() && !situation.reaches_anyone(answer.target)) {
    draft.refuse({steer->user.empty()
                      ? "Nobody is on call for " + answer.target + " right now. Name a person."
                      : PersonId(answer.target).mention() + " is deactivated. Name someone else."});
  }
  return draft.refusal() ? std::nullopt : std::optional(answer);
}

Event answer_event(const Answer& answer, std::string target, std::string page) {
  constexpr std::array kTypes{EventType::kPageAcknowledged,   EventType::kPageSnoozed,
                              EventType::kPageEscalated,      EventType::kPageReassigned,
                              EventType::kPageUnacknowledged, EventType::kPageCanceled};
  return {.type = kTypes.at(static_cast<std::size_t>(answer.kind)),
          .subject = std::move(target),
          .after = answer.duration.count() > 0 ? timestamp_text(answer.at + answer.duration)
                                               : answer.target,
          .page = std::move(page)};
}

std::string caveat_of(const Situation& situation, const Answer& answer, bool is_quiet,
                      bool is_held) {
  if (answer.kind != AnswerKind::kEscalate && answer.kind != AnswerKind::kReassign) return "";
  std::string caveat = absence_text(situation, answer.target);
  if (!is_held && !is_quiet) return caveat;
  return crdt::concat(
      caveat, caveat.empty() ? "" : " ",
      is_held ? "Maintenance holds that page until it ends. To reach someone now, use `page`."
              : "The alert is not urgent, so the page is quiet. To wake someone, use `page`.");
}

std::string takeover_text(const std::string& former) {
  const PersonId who(former);
  return "You have taken it over" + (who.is_person() ? " from " + who.mention() : "") + '.';
}

std::string paging_goes_on(const EntryNames& entries, const std::set<std::string>& targets) {
  return "Paging goes on for " + target_list(entries, targets) + '.';
}

Offer offer_to_acknowledge_all() {
  return offer_command("Acknowledge all my pages", to_text(Acknowledge{.everywhere = true}));
}

bool has_further_step(const Page& page, const std::string& author,
                      const HasAnyoneFrom& has_anyone_from) {
  return !page.policy || page.alerts.is_handover ||
         has_anyone_from(*page.policy, page.steps.size(), author);
}

void mark_as_visit(FeatureContext& context, Draft& draft) {
  const ChannelId& id = draft.situation().id;
  if (Home(id).is_service() || !draft.changed() || !PersonId(draft.actor()).is_person()) return;
  const auto notices = context.copy_of(id.notice_key());
  if (!notices || !members_of(draft.document(), *notices).contains(draft.actor()))
    draft.edit().write(visitor_path(draft.actor()), "");
}

PageList pages_to_answer(PageList pages, const Command& command, crdt::WallTime now,
                         const HasFiringAlerts& is_firing) {
  const AnswerKind kind = answer_kind_of(command);
  const auto is_replaced = [&](const Page* page) {
    return !page->has_alerts && std::ranges::any_of(pages, [&](const Page* other) {
      return !other->has_alerts && other->start.target == page->start.target &&
             other->start.generation > page->start.generation;
    });
  };
  PageList running;
  PageList answered;
  for (const Page* page : pages) {
    const std::optional<Answer> answer = page->latest_answer();
    const bool is_acknowledged =
        answer ? answer->kind == AnswerKind::kAcknowledge : !page->acknowledgements.empty();
    if (page->is_snoozed(now) && !is_replaced(page)) {
      running.push_back(page);
      answered.push_back(page);
    } else if (page->awaits_answer()) {
      running.push_back(page);
    } else if (is_acknowledged && !is_replaced(page) &&
               (!std::holds_alternative<Snooze>(command) ||
                (kind == AnswerKind::kSnooze && page->has_alerts)) &&
               (!page->has_alerts || is_firing(*page))) {
      answered.push_back(page);
    }
  }
  const bool replaces_answer = kind != AnswerKind::kAcknowledge && kind != AnswerKind::kCancel;
  return kind == AnswerKind::kUnacknowledge || (replaces_answer && running.empty()) ? answered
                                                                                    : running;
}

void answer_page(Draft& draft, const Page& page, Answer answer) {
  if (answer.kind == AnswerKind::kAcknowledge) return acknowledge_page(draft, page);
  if (answer.kind == AnswerKind::kEscalate && answer.target.empty() &&
      !has_further_step(page, draft.actor(), draft.situation().has_anyone_from)) {
    const bool can_fall_back = !PersonId(page.start.target).is_person() &&
                               !page.alerts.is_fallback &&
                               draft.situation().has_fallback(page.start.target);
    if (!can_fall_back) return;
  }
  answer.at = time_of_answer(draft, page);
  if (!page.has_alerts && answer.kind == AnswerKind::kCancel) answer.duration = {};
  // One event stands for all pages of a target, of which a storm has many.
  Event event = answer_event(answer, page.start.target, page.id);
  if (!page.has_alerts && answer.kind == AnswerKind::kCancel) event.before = page.start.by;
  if (std::ranges::none_of(draft.activity().events, [&](const Event& earlier) {
        return earlier.type == event.type && earlier.subject == event.subject &&
               earlier.before == event.before;
      })) {
    draft.record(event);
  }
  draft.edit().write(page_path(page.id, "answer"), pack(answer));
  if (!page.stopped_at) stop_page(draft, page);
}

bool is_answer_outdated(const crdt::Document& document, const Page& page) {
  const std::optional<Answer> latest = page.latest_answer();
  if (!latest) return false;
  if (latest->kind != AnswerKind::kAcknowledge) return true;
  return page.has_alerts && std::ranges::any_of(read_pages(document), [&](const Page& other) {
           return other.has_alerts && other.waiting() && other.start.at >= latest->at;
         });
}

void acknowledge_page(Draft& draft, const Page& page, crdt::WallTime replaces) {
  const std::string path = page_path(page.id, "ack", draft.actor());
  if (draft.edit().written(path) != nullptr) return;
  if (draft.document().winner(path) != nullptr && !is_answer_outdated(draft.document(), page))
    return renew_acknowledgement(draft, page);
  draft.edit().write(path, pack(time_of_answer(draft, page, replaces)));
  draft.record(answer_event({}, page.start.target, page.id));
}

void answer_pages(Draft& draft, const Command& command) {
  const std::vector<Page> pages = read_pages(draft.document());
  const PageChoice choice = choose_pages(draft, pages, command);
  const PageList& chosen = choice.pages;
  if (const auto page = page_in_place_of(command); page && chosen.empty() && !choice.refusal)
    return run_page_command(draft, *page);
  const std::optional<Answer> answer = answer_of(draft, command);
  if (!answer) return;
  if (choice.refusal) return draft.refuse(*choice.refusal);
  if (chosen.empty()) {
    draft.tell(pages.empty() ? "Nobody has been paged for this incident."
                             : why_nothing_is_answered(choice.scope, answer->kind));
    write_answer_decision(draft.edit(), idle_decision_of(*answer, command, choice.scope));
    return tell_what_goes_on(draft, pages, {}, command);
  }
  if (answer->kind == AnswerKind::kAcknowledge && !acknowledger_of(*chosen.back()).empty()) {
    take_over_pages(draft, chosen);
  } else {
    for (const Page* page : chosen) answer_page(draft, *page, *answer);
  }
  if (answer->kind == AnswerKind::kEscalate && !draft.changed())
    return draft.refuse({std::string(kNoFurtherStep)});
  const std::string caveat =
      caveat_of(draft.situation(), *answer, chosen.back()->alerts.is_quiet, chosen.back()->held());
  if (!caveat.empty()) draft.tell(caveat);
  write_answer_decision(draft.edit(), decision_of(*answer, chosen));
  tell_what_goes_on(draft, pages, chosen, command);
  if (draft.changed() && draft.situation().partitioned) draft.tell(std::string(kPeerOutOfReach));
}

void run_snooze(Draft& draft, const Snooze& snooze) {
  const std::vector<Page> pages = read_pages(draft.document());
  const PageChoice choice = choose_pages(draft, pages, snooze);
  if (snooze.subject == Snooze::Subject::kPages || !choice.pages.empty())
    return answer_pages(draft, snooze);
  snooze_reminders(draft, snooze);
  if (const auto answer = answer_of(draft, snooze))
    write_answer_decision(draft.edit(), idle_decision_of(*answer, snooze, choice.scope));
  if (snooze.duration.count() == 0) return tell_what_stays_snoozed(draft, pages, snooze);
  tell_what_goes_on(draft, pages, {}, snooze);
}

void remind_of_own_page(Draft& draft) {
  const std::vector<Event>& events = draft.activity().events;
  // The reply to an answer or a snooze has the reminder already.
  const auto has_reminded = [](const Event& event) {
    return is_page_progress(event.type) || event.field() == FieldId{FieldKind::kSnooze};
  };
  if (!draft.changed() || !has_pages(draft.document()) || is_closed_in(draft) ||
      std::ranges::any_of(events, has_reminded))
    return;
  const auto rings_actor = [&](const Page& page) {
    return is_ringing(page) && has_gone_to(page, draft.actor());
  };
  if (std::ranges::any_of(read_pages(draft.document()), rings_actor))
    tell_what_rings_actor(draft, {});
}

}  // namespace slack::incident
