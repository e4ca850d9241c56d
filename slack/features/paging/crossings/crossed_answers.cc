#include "slack/features/paging/crossings/crossed_answers.h"

#include <algorithm>
#include <utility>

#include "slack/base/text/comma_list.h"
#include "slack/domain/alert/history_events.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/change/answer_decisions.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/features/paging/crossings/repeated_acknowledgement.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

constexpr std::size_t kCrossedAlertsNamedMax = 5;

// Each side can have begun its own page for an alert.
bool are_twin_pages(const Page& one, const Page& other) {
  return one.id == other.id ||
         (one.start.target == other.start.target &&
          std::ranges::find_first_of(one.alerts.first, other.alerts.first, {}, &PagedAlert::id,
                                     &PagedAlert::id) != one.alerts.first.end());
}

// An acknowledgement does not stop a page that has been passed on to someone else.
bool undoes_answer(const Decision& later, const Answer& earlier) {
  using Kind = Answer::Kind;
  if (kind_of_answer(later) == AnswerDecision::kEndOfSnooze) return earlier.mutes();
  const Kind kind = unpack<Answer>(later.detail).kind;
  return (kind == Kind::kUnacknowledge &&
          (earlier.mutes() || earlier.kind == Kind::kAcknowledge)) ||
         (kind == Kind::kAcknowledge && (earlier.mutes() || earlier.kind == Kind::kUnacknowledge));
}

bool is_one_acknowledgement(const Decisions& crossed) {
  return unpack<Answer>(crossed.front().detail).kind == Answer::Kind::kAcknowledge &&
         std::ranges::all_of(
             crossed, [&](const Decision& one) { return one.detail == crossed.front().detail; });
}

std::string answered_state_text(const Answer& answer) {
  return (answer.kind == Answer::Kind::kAcknowledge ? "is acknowledged by "
          : answer.kind == Answer::Kind::kSnooze    ? "is snoozed by "
                                                    : "is canceled by ") +
         alerts::party_text(answer.by);
}

std::string assessed_state_text(const alerts::Assessment& now) {
  if (now.state != alerts::AlertState::kFiring) return "has ended";
  if (now.silence) return now.answer ? answered_state_text(*now.answer) : "pages nobody";
  const std::string paged = comma_list(
      people_paged(now), [](const std::string& one) { return EntryNames().target(one); });
  return paged.empty() ? "is not acknowledged" : "is not acknowledged, and pages " + paged;
}

class CrossedAnswers {
 public:
  CrossedAnswers(AlertWatch& watch, const Home& home)
      : watch_(watch), context_(watch.context()), home_(home) {}

  std::vector<Crossing> settle() {
    std::vector<Crossing> crossings;
    if (!load()) return crossings;
    const auto related = [this](const Decision& a, const Decision& b) { return are_related(a, b); };
    for (Decisions& crossed : find_crossings(decisions_, related)) {
      if (is_one_acknowledgement(crossed)) {
        for (const Decision& one : crossed) keep_first_time(crossed.front(), one);
        continue;
      }
      for (const Decision& one : crossed) {
        if (one.is_idle) replay(one);
      }
      const std::string outcome = outcome_of(crossed);
      if (outcome.empty()) continue;
      crossings.push_back({std::move(crossed), [outcome](const Addressee&) { return outcome; },
                           console_path_of(home_)});
    }
    return crossings;
  }

 private:
  // Returns false if there is nothing to settle.
  bool load() {
    const auto document = context_.document(home_.pages_key());
    if (!document) return false;
    decisions_ = read_answer_decisions(**document, home_);
    if (find_crossings(decisions_, [](const auto&, const auto&) { return true; }).empty())
      return false;
    pages_ = read_pages(**document);
    const Incident incident = read_incident(**document, home_.as_incident());
    return !incident.merged_into && !incident.resolved();
  }

  [[nodiscard]] std::vector<const Page*> pages_in(const Decision& decision) const {
    std::vector<const Page*> found;
    for (const Page& page : pages_) {
      if (std::ranges::contains(decision.subjects, page.id)) found.push_back(&page);
    }
    return found;
  }

  [[nodiscard]] bool concerns(const Decision& decision, const Page& page) const {
    return std::ranges::any_of(pages_in(decision),
                               [&](const Page* own) { return are_twin_pages(*own, page); });
  }

  [[nodiscard]] bool are_related(const Decision& one, const Decision& other) const {
    return share_subject({.parts = one.parts}, {.parts = other.parts}) &&
           std::ranges::any_of(pages_in(one),
                               [&](const Page* page) { return concerns(other, *page); });
  }

  void keep_first_time(const Decision& first, const Decision& repeat) {
    if (repeat.is_idle || !has_missed(repeat, first) || !are_related(first, repeat)) return;
    for (const Page* page : pages_in(repeat)) {
      if (concerns(first, *page)) date_back(watch_, home_, *page, repeat, first.at);
    }
  }

  // Only the last answer that had an effect can be undone.
  void replay(const Decision& idle) {
    auto answer = unpack<Answer>(idle.detail);
    answer.at = idle.at;
    for (const Page* page : pages_in(idle)) {
      const auto last =
          std::find_if(decisions_.rbegin(), decisions_.rend(), [&](const Decision& one) {
            return !one.is_idle && concerns(one, *page) && are_related(one, idle);
          });
      if (last == decisions_.rend() || last->at > idle.at || !has_missed(idle, *last) ||
          !undoes_answer(idle, unpack<Answer>(last->detail)))
        continue;
      if (idle.parts.empty() && last->parts.empty()) answer_again(*page, answer);
      for (const std::string& alert : last->parts.empty() ? idle.parts : last->parts) {
        if (share_subject(idle, {.parts = {alert}})) answer_alert_again(alert, *page, answer);
      }
    }
    pages_ = watch_.moment().incident(home_.name()).pages;
  }

  void answer_again(const Page& page, const Answer& answer) {
    if (page.latest_answer().value_or(Answer()).at >= answer.at) return;
    Situation situation = situation_of(context_, home_.as_incident(), settings_of(context_));
    situation.now = {answer.at};
    const RequestOrigin origin{crdt::request_id_of({"crossed", page.id, pack(answer)}), answer.by,
                               answer.at};
    const auto refusal = commit_draft(context_, situation, origin, [&](Draft& draft) {
      answer_page(draft, page, answer);
      mark_as_visit(context_, draft);
    });
    if (refusal) context_.warn("could not store an answer in " + home_.name());
  }

  // The answer covers the alert as it was when the page began.
  void answer_alert_again(const std::string& alert, const Page& page, const Answer& answer) {
    const auto record = alerts::view_record(context_, alerts::record_key(alert));
    if (!record || !record->firing()) return;
    const auto entry = std::ranges::find(record->pages, page.id, &alerts::PageEntry::page);
    if (entry == record->pages.end()) return;
    const auto is_newer = [&](const alerts::RecordedAnswer& one) {
      return one.given.at >= answer.at && one.policy.value_or(entry->policy) == entry->policy;
    };
    if (std::ranges::any_of(record->answers, is_newer)) return;
    const bool is_stored = context_.update(record->key, answer.at, [&](crdt::Edit& edit) {
      alerts::write_answer(edit, {.version = entry->version,
                                  .number = record->next_number(),
                                  .given = answer,
                                  .policy = entry->policy,
                                  .target = page.start.target});
    });
    if (is_stored) alerts::append_history(context_, alert, {alerts::event_of_answer(answer)});
  }

  // Returns "" if the senders have resolved all the alerts.
  [[nodiscard]] std::string outcome_of(const Decisions& crossed) const {
    std::map<std::string, std::string> names;  // By alert.
    std::set<std::string> targets;
    const bool is_public = is_public_home(context_, home_);
    for (const Decision& one : crossed) {
      for (const std::string& alert : one.parts) names.try_emplace(alert, "An alert");
      for (const Page* page : pages_in(one)) {
        if (!page->has_alerts)
          targets.insert({page->start.target, unpack<Answer>(one.detail).target});
        for (const PagedAlert& alert : page->alerts.first) {
          if (share_subject(one, {.parts = {alert.id}}))
            names[alert.id] = is_public ? alert.name : "A private alert";
        }
      }
    }
    std::string text;
    for (const std::string& target : targets) text += outcome_for(target);
    const alerts::Moment moment = watch_.moment();
    for (std::size_t named = 0; const auto& [alert, name] : names) {
      const auto record = alerts::view_record(context_, alerts::record_key(alert));
      if (!record || !record->details || record->state() == alerts::AlertState::kResolved) continue;
      text += crdt::concat(name, " ", assessed_state_text(moment.assess(*record)), ". ");
      if (++named == kCrossedAlertsNamedMax) break;
    }
    if (!text.empty()) text.pop_back();
    return text;
  }

  // For the latest page that a person has started for the target.
  [[nodiscard]] std::string outcome_for(const std::string& target) const {
    const auto page = std::find_if(pages_.rbegin(), pages_.rend(), [&](const Page& one) {
      return !one.has_alerts && one.start.target == target;
    });
    if (page == pages_.rend()) return "";
    std::optional<Answer> answer;
    for (const Page& one : pages_) {
      const Answer given = one.latest_answer().value_or(Answer());
      if (one.start.request == page->start.request &&
          given.at > (answer ? answer->at : page->start.follows))
        answer = given;
    }
    std::string state = page->waiting() ? "is not acknowledged" : "has ended";
    if (answer && (answer->mutes() || answer->kind == Answer::Kind::kAcknowledge))
      state = answered_state_text(*answer);
    return crdt::concat("The page for ", EntryNames(context_).target(target), " ", state, ". ");
  }

  AlertWatch& watch_;
  FeatureContext& context_;
  const Home& home_;
  Decisions decisions_;
  std::vector<Page> pages_;
};

}  // namespace

std::vector<Crossing> settle_answers(AlertWatch& watch, const Home& home) {
  return CrossedAnswers(watch, home).settle();
}

}  // namespace slack::paging
