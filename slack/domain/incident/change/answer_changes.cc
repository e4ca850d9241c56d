#include "slack/domain/incident/change/answer_changes.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/incident/change/answer_decisions.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/change/page_changes.h"
#include "slack/domain/incident/change/task_commands.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/firing_alerts.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

using AnswerKind = Answer::Kind;
using PageList = std::vector<const Page*>;

AnswerKind answer_kind_of(const Command& command) {
  constexpr std::array kSteered{AnswerKind::kEscalate, AnswerKind::kReassign,
                                AnswerKind::kUnacknowledge, AnswerKind::kCancel};
  if (const auto* steer = std::get_if<SteerPage>(&command))
    return kSteered.at(static_cast<std::size_t>(steer->kind));
  const auto* snooze = std::get_if<Snooze>(&command);
  if (snooze == nullptr) return AnswerKind::kAcknowledge;
  return snooze->duration.count() > 0 ? AnswerKind::kSnooze : AnswerKind::kUnacknowledge;
}

bool is_closed_in(const Draft& draft) { return draft.value({FieldKind::kPhase}) == kResolved; }

// A slow clock must not date an answer before the page, or before the answer that it replaces. Nor
// may it have their time: peers count from when they first saw a time that is in the future.
crdt::WallTime time_of_answer(const Draft& draft, const Page& page, crdt::WallTime replaces = {}) {
  const crdt::WallTime earlier = page.latest_answer().value_or(Answer()).at;
  return std::max(draft.situation().now.cluster_time,
                  std::max({earlier, replaces, page.start.at}) + std::chrono::microseconds(1));
}

bool has_gone_to(const Page& page, const std::string& person) {
  return std::ranges::contains(page.people(), person) || page.start.target == person;
}

// Someone who was paged answers for their own team. Nobody acknowledges or snoozes their own call
// for help, or answers for an alert that they cannot see, unless the page went to them too. A token
// answers everything. A storm's summary has unrelated alerts, so there everyone needs a team.
PageList pages_for_actor(const Draft& draft, const std::vector<Page>& pages, AnswerKind kind) {
  const std::string& actor = draft.actor();
  const bool is_summary = is_storm_summary(draft.document());
  std::set<std::string> own_targets;
  for (const Page& page : pages) {
    if (has_gone_to(page, actor) ||
        (is_summary && page.waiting() && draft.situation().would_page(page.start.target, actor)))
      own_targets.insert(page.start.target);
  }
  const bool silences = kind == AnswerKind::kAcknowledge || kind == AnswerKind::kSnooze;
  PageList chosen;
  for (const Page& page : pages) {
    if (page.start.at > draft.situation().seen_until) continue;
    const bool is_starter = page.start.by == actor;
    const bool is_for_others =
        (is_summary || !own_targets.empty()) && !own_targets.contains(page.start.target);
    const bool needs_name = is_starter || page.alerts.has_hidden;
    if (!PersonId(actor).is_person() || (is_starter && !silences) ||
        (!is_for_others && (!needs_name || has_gone_to(page, actor)))) {
      chosen.push_back(&page);
    }
  }
  return chosen;
}

PageList pages_to_answer_in(const Draft& draft, const std::vector<Page>& pages,
                            const Command& command) {
  const AnswerKind kind = answer_kind_of(command);
  const bool is_firing = read_firing_alerts(draft.document()).count > 0;
  PageList chosen =
      pages_to_answer(pages_for_actor(draft, pages, kind), command,
                      draft.situation().now.cluster_time, [&](const Page&) { return is_firing; });
  if (is_closed_in(draft))
    std::erase_if(chosen, [](const Page* page) { return !page->has_alerts; });
  // Whoever wants fewer reminders must not silence a page that is meant to wake someone else.
  if (const auto* snooze = std::get_if<Snooze>(&command)) {
    if (snooze->subject == Snooze::Subject::kReminders) return {};
    if (snooze->subject == Snooze::Subject::kUnnamed)
      std::erase_if(chosen, [&](const Page* page) { return !has_gone_to(*page, draft.actor()); });
  }
  // Whoever has paged someone by mistake means that page, and not the alerts'.
  const auto is_others = [&](const Page* page) { return page->start.by != draft.actor(); };
  if (kind == AnswerKind::kCancel &&
      (std::get<SteerPage>(command).is_for_own || !std::ranges::all_of(chosen, is_others)))
    std::erase_if(chosen, is_others);
  return chosen;
}

void explain_nothing_to_answer(Draft& draft, const PageList& pages, AnswerKind kind) {
  if (std::ranges::any_of(pages, &Page::held)) {
    return draft.tell("Nobody is being paged, because a maintenance window holds the page.");
  }
  if (kind == AnswerKind::kUnacknowledge) return draft.tell("There is no answer to take back.");
  const std::vector<Acknowledgement>& earlier = pages.back()->acknowledgements;
  if (earlier.empty()) {
    return draft.tell(is_closed_in(draft) ? "The incident is closed, so nobody is being paged."
                                          : "Nobody is being paged any more.");
  }
  const Answer latest = pages.back()->latest_answer().value_or(Answer{AnswerKind::kCancel});
  const std::string& by = latest.kind == AnswerKind::kAcknowledge ? latest.by : earlier.front().by;
  draft.tell((PersonId(by).is_person() ? PersonId(by).mention() : by) +
             " has already acknowledged the page.");
}

// Says how the actor can do to the pages what `snooze` has done to the reminders.
std::string advice_on_snoozing(const Draft& draft, const std::vector<Page>& pages, Snooze snooze) {
  snooze.subject = Snooze::Subject::kPages;
  const PageList others = pages_to_answer_in(draft, pages, snooze);
  const bool resumes = snooze.duration.count() == 0;
  if (others.empty()) {
    const bool is_paging = !resumes && std::ranges::any_of(pages, &Page::escalating);
    return is_paging ? "The page goes on. Whoever has been paged can snooze it." : "";
  }
  const std::string lead =
      resumes ? "The page stays snoozed. To resume it, " : "The page goes on. To snooze it, ";
  const bool has_alerts = std::ranges::any_of(others, &Page::has_alerts);
  if (!PersonId(draft.actor()).is_person()) {
    return lead + "send `" + to_text(Command(Snooze{snooze.duration})) + "` to " +
           (has_alerts ? "`POST /api/v1/alerts/ID/commands`."
                       : "`POST /api/v1/people/ID/commands`, for the person who was paged.");
  }
  if (draft.situation().channel) return lead + "use `" + to_text(Command(snooze)) + "`.";
  return lead + (has_alerts ? "open its alert on the Alerts page." : "ask whoever was paged.");
}

void renew_acknowledgement(Draft& draft, const Page& page) {
  const std::optional<Answer> latest = page.latest_answer();
  if (!latest || latest->kind != AnswerKind::kAcknowledge) return;
  if (!page.has_alerts && !page.start.target.empty()) return;
  const crdt::WallTime now = draft.situation().now.cluster_time;
  if (draft.situation().safeguards().is_renewable(now - latest->at))
    draft.edit().write(page_path(page.id, "renewed", draft.actor()), pack(now));
}

// A colleague's acknowledgement takes the alerts over, so that its reminder goes to them. Returns
// the pages that it has answered.
PageList take_over_pages(Draft& draft, const PageList& own) {
  if (!PersonId(draft.actor()).is_person() || is_closed_in(draft) ||
      read_firing_alerts(draft.document()).count == 0)
    return {};
  PageList taken;
  std::set<std::string> targets;
  std::string former;
  for (const Page* page : own) {
    const std::optional<Answer> latest = page->latest_answer();
    if (!page->has_alerts || page->acknowledgements.empty() ||
        (latest && latest->kind != AnswerKind::kAcknowledge))
      continue;
    const std::string& by = latest ? latest->by : page->acknowledgements.front().by;
    if (by == draft.actor()) continue;
    former = by;
    taken.push_back(page);
    draft.edit().write(page_path(page->id, "ack", draft.actor()),
                       pack(time_of_answer(draft, *page)));
    if (targets.insert(page->start.target).second)
      draft.record(answer_event({}, page->start.target, page->id));
  }
  if (!taken.empty()) draft.tell(takeover_text(former));
  return taken;
}

}  // namespace

bool is_answer(const Command& command) {
  return std::holds_alternative<Acknowledge>(command) || std::holds_alternative<Snooze>(command) ||
         std::holds_alternative<SteerPage>(command);
}

std::optional<StartPage> page_in_place_of(const Command& command) {
  const auto* steer = std::get_if<SteerPage>(&command);
  if (steer == nullptr || (steer->user.empty() && steer->name.empty())) return std::nullopt;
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

bool has_further_step(const Page& page, const HasAnyoneFrom& has_anyone_from) {
  return !page.policy || page.alerts.is_handover ||
         has_anyone_from(*page.policy, page.steps.size());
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
      !has_further_step(page, draft.situation().has_anyone_from)) {
    const Situation& situation = draft.situation();
    const bool can_fall_back = !PersonId(page.start.target).is_person() &&
                               !page.alerts.is_fallback &&
                               situation.reaches_anyone(situation.safeguards().fallback_target());
    if (!can_fall_back) return;
  }
  answer.at = time_of_answer(draft, page);
  if (!page.has_alerts && answer.kind == AnswerKind::kCancel) answer.duration = {};
  // One event stands for all pages of a target, of which a storm has many.
  const Event event = answer_event(answer, page.start.target, page.id);
  if (std::ranges::none_of(draft.activity().events, [&](const Event& earlier) {
        return earlier.type == event.type && earlier.subject == event.subject;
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

bool concerns_pages(const Draft& draft, const Command& command) {
  return has_pages(draft.document()) &&
         !pages_to_answer_in(draft, read_pages(draft.document()), command).empty();
}

void answer_pages(Draft& draft, const Command& command) {
  const std::vector<Page> pages = read_pages(draft.document());
  PageList chosen = pages_to_answer_in(draft, pages, command);
  if (const auto page = chosen.empty() ? page_in_place_of(command) : std::nullopt)
    return run_page_command(draft, *page);
  if (pages.empty()) return draft.tell("Nobody has been paged for this incident.");
  const std::optional<Answer> answer = answer_of(draft, command);
  if (!answer) return;
  const PageList own = pages_for_actor(draft, pages, answer->kind);
  for (const Page* page : chosen) answer_page(draft, *page, *answer);
  if (chosen.empty() && answer->kind == AnswerKind::kAcknowledge)
    chosen = take_over_pages(draft, own);
  if (answer->kind == AnswerKind::kEscalate && !chosen.empty() && !draft.changed())
    return draft.refuse({std::string(kNoFurtherStep)});
  const std::string caveat =
      caveat_of(draft.situation(), *answer, !chosen.empty() && chosen.back()->alerts.is_quiet,
                !chosen.empty() && chosen.back()->held());
  if (!caveat.empty()) draft.tell(caveat);
  std::set<std::string> others;
  for (const Page& page : pages) {
    if (!page.escalating() || std::ranges::contains(chosen, &page)) continue;
    if (page.alerts.is_fallback && !chosen.empty()) continue;
    const std::string& target = page.start.target;
    others.insert(PersonId(target).is_person() ? PersonId(target).mention() : target);
  }
  write_answer_decision(draft.edit(), chosen.empty() ? idle_decision_of(*answer, command, own)
                                                     : decision_of(*answer, chosen));
  if (!others.empty()) {
    draft.tell("The page for " + comma_list(others) + " goes on until they answer it" +
               (is_storm_summary(draft.document()) ? "." : ", or the incident is resolved."));
  } else if (!own.empty() && chosen.empty()) {
    explain_nothing_to_answer(draft, own, answer->kind);
  }
  if (draft.changed() && draft.situation().partitioned) draft.tell(std::string(kPeerOutOfReach));
}

void run_snooze(Draft& draft, const Snooze& snooze) {
  if (snooze.subject == Snooze::Subject::kPages || concerns_pages(draft, snooze))
    return answer_pages(draft, snooze);
  snooze_reminders(draft, snooze);
  const std::vector<Page> pages = read_pages(draft.document());
  if (const auto answer = answer_of(draft, snooze);
      answer && snooze.subject == Snooze::Subject::kUnnamed) {
    PageList own = pages_for_actor(draft, pages, answer->kind);
    std::erase_if(own, [&](const Page* page) { return !has_gone_to(*page, draft.actor()); });
    write_answer_decision(draft.edit(), idle_decision_of(*answer, snooze, std::move(own)));
  }
  std::string advice = advice_on_snoozing(draft, pages, snooze);
  if (!advice.empty()) draft.tell(std::move(advice));
}

}  // namespace slack::incident
