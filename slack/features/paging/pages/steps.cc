#include "slack/features/paging/pages/steps.h"

#include <algorithm>
#include <set>

#include "crdt/base/injected_bugs.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/turn_taking.h"
#include "slack/features/paging/pages/early_end.h"
#include "slack/features/paging/pages/page_history.h"
#include "slack/features/paging/pages/step_people.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

// Whether an edit or a failure has cut the page short. One more step then does not keep the
// fallback waiting for longer than planned.
bool has_time_left(const Page& page, OnCallSetup& setup) {
  return !page.steps.empty() &&
         ((page.policy && page.steps.size() < page.policy->total_steps()) ||
          people_failed_at(page, page.steps.back().responders(), page.steps.size(), setup));
}

// Whether the next step is the last of a round in which nobody could be notified so far.
bool ends_empty_round(const Page& page, const Policy& policy) {
  const std::size_t earlier = page.steps.size() % policy.steps.size();
  return earlier + 1 == policy.steps.size() && page.steps.size() + 1 < policy.total_steps() &&
         std::all_of(page.steps.end() - static_cast<std::ptrdiff_t>(earlier), page.steps.end(),
                     [](const PageStep& step) { return step.people.empty(); });
}

void record_for_page(Draft& draft, const Page& page, EventType type, std::string text = {}) {
  draft.record(
      {.type = type, .subject = page.start.target, .after = std::move(text), .page = page.id});
}

std::vector<PolicyStep> rest_of_chain(const Home& home, const Page& page, const Policy& policy,
                                      OnCallSetup& setup) {
  std::vector<PolicyStep> rest = remaining_steps(page, policy);
  rest.append_range(fallback_steps(home, page, setup));
  return rest;
}

// Returns whom the step notifies.
std::set<std::string> write_next_step(Draft& draft, const Home& home, const Page& page,
                                      const Policy& policy, OnCallSetup& setup,
                                      crdt::WallTime time) {
  const std::size_t number = page.steps.size();
  const bool has_told =
      page.has_told_someone([&](const std::string& user) { return setup.has_left(user); });
  const auto run_out = [&] {
    draft.edit().write(page_path(page.id, "exhausted"), pack(time));
    // A request is unanswered only once its whole chain is.
    const bool goes_on =
        !page.has_alerts && (page.alerts.is_handover || !fallback_steps(home, page, setup).empty());
    if (has_told || goes_on) return;
    draft.record({.type = EventType::kPageUnanswered,
                  .subject = page.start.target,
                  .before = page.has_alerts ? "" : page.start.by,
                  .page = page.id});
  };
  if (policy.steps.empty())
    record_for_page(draft, page, EventType::kPageStepSkipped,
                    why_step_is_empty(policy, number, setup, time));
  const bool runs_once = page.alerts.is_quiet || page.alerts.is_handover;
  const bool is_done = has_told && !crdt::injected(crdt::Bug::kQuietPageEscalates);
  const auto early_end = number == 0 ? std::nullopt : early_end_of(home, page, policy, setup);
  const bool is_past_end = number >= (runs_once ? policy.steps.size() : policy.total_steps()) ||
                           (early_end && early_end->ends_page);
  std::set<std::string> people;
  const auto later = [&] { return rest_of_chain(home, page, policy, setup); };
  if (!is_past_end) people = people_of_next_step(page, policy, later, setup, time);
  if (is_past_end && has_time_left(page, setup)) people = untried_people(page, policy, setup, time);
  if (is_past_end && people.empty()) people = last_resort(home, page, policy, setup);
  if (is_done || (is_past_end && people.empty())) {
    run_out();
    return {};
  }
  const PolicyStep& step = policy.step(number);
  if (setup.incomplete() && people.empty()) return {};
  if (!people.empty() && page.people().empty()) people.merge(split_names(page.alerts.rooms));
  std::chrono::seconds wait = people.empty() ? std::chrono::seconds() : step.wait;
  if (number == page.start.first_step) wait = std::min(wait, page.start.first_wait.value_or(wait));
  // The members of large teams may not fit.
  if (!page.policy && pack(policy).size() <= crdt::kValueBytesMax)
    draft.edit().write(page_path(page.id, "policy"), pack(policy));
  draft.edit().write(
      page_path(page.id, "step", std::to_string(number)),
      pack(PageStep{time, static_cast<std::uint32_t>(wait.count()), join_names(people)}));
  if (!people.empty()) return people;
  record_for_page(draft, page, EventType::kPageStepSkipped,
                  why_step_is_empty(policy, number, setup, time));
  // The chain goes on to the fallback, and begins again for whoever comes on call.
  if (ends_empty_round(page, policy)) run_out();
  return {};
}

}  // namespace

std::vector<Recipient> recipients_of(const Page& page, OnCallSetup& setup) {
  std::vector<Recipient> recipients;
  std::set<std::string> people;
  for (const PageStep& step : page.steps) people.merge(split_names(step.people));
  for (const Tried& some : page.earlier ? page.earlier->tried : std::vector<Tried>()) {
    if (some.since != crdt::WallTime()) people.merge(split_names(some.people));
  }
  for (const std::string& user : people) {
    std::vector<Contact> contacts = setup.contacts_for_page(user, page.alerts.is_quiet);
    const auto is_delayed = [](const Contact& one) { return one.after.count() > 0; };
    if (std::ranges::any_of(contacts, is_delayed) &&
        is_relieved(page, policy_of(page, setup), user, setup))
      std::erase_if(contacts, is_delayed);
    for (Contact& contact : contacts) {
      Recipient& added = recipients.emplace_back(Recipient{user, std::move(contact)});
      if (page.failed.empty()) continue;
      for (const Recipient& other : waking_contacts(page, user, setup)) {
        if (other.contact.after < added.contact.after)
          added.earlier_routes.push_back(other.route());
      }
    }
  }
  return recipients;
}

Policy policy_of(const Page& page, OnCallSetup& setup) {
  std::optional<Policy> named = setup.policy_before_fallback(page.start.target);
  return named ? *std::move(named) : page.policy.value_or(Policy());
}

crdt::WallTime next_step_due(const Home& home, const Page& page, const Policy& policy,
                             OnCallSetup& setup) {
  if (page.steps.empty()) return page.start.at;
  const crdt::WallTime due = page.steps.back().ends_at();
  if (page.steps.back().is_deserted([&](const std::string& user) { return setup.has_left(user); }))
    return std::min(due, setup.peer().now);
  const auto early_end = early_end_of(home, page, policy, setup);
  return early_end ? std::min(due, early_end->at) : due;
}

std::optional<NextTurn> next_turn(const Home& home, const Page& page, OnCallSetup& setup) {
  if (!page.escalating() || page.alerts.is_quiet) return std::nullopt;
  const Policy policy = policy_of(page, setup);
  const crdt::WallTime at = next_step_due(home, page, policy, setup);
  for (const PolicyStep& step : rest_of_chain(home, page, policy, setup)) {
    std::set<std::string> people = setup.people_to_notify(step, at);
    people.erase(page.start.sender());
    if (!people.empty()) return NextTurn{std::move(people), at};
  }
  return std::nullopt;
}

void begin_next_step(PageStore& store, const Home& incident, const Page& page, const Policy& policy,
                     OnCallSetup& setup, crdt::WallTime time) {
  const std::size_t number = page.steps.size();
  std::set<std::string> people;
  bool is_skipped = false;
  const bool is_stored = store.change(
      incident, page_path(page.id, "step", std::to_string(number)), kPagerActor, [&](Draft& draft) {
        people = write_next_step(draft, incident, page, policy, setup, time);
        is_skipped = std::ranges::contains(draft.activity().events, EventType::kPageStepSkipped,
                                           &Event::type);
      });
  if (is_stored && (is_skipped || !people.empty()))
    note_step(store.context(), page, policy, people, setup, time);
  if (is_stored && !people.empty()) store_turn(store.context(), policy.step(number), people);
}

Newcomers newcomers_to(const std::vector<const Page*>& pages, OnCallSetup& setup) {
  std::set<std::string> rung;
  for (const Page* page : pages) rung.insert_range(page->people());
  Newcomers found;
  for (const Page* page : pages) {
    if (page->alerts.is_quiet || page->people().empty()) continue;
    std::set<std::string> people =
        newcomers_of(*page, policy_of(*page, setup), setup, setup.peer().now);
    std::erase_if(people, [&](const std::string& user) { return !rung.insert(user).second; });
    if (!people.empty()) found.emplace_back(page, std::move(people));
  }
  return found;
}

void add_newcomers(PageStore& store, const Home& home, const Newcomers& newcomers,
                   OnCallSetup& setup) {
  for (const auto& [page, people] : newcomers) {
    const PageJoin join{setup.peer().now, static_cast<std::uint32_t>(page->steps.size() - 1)};
    const bool is_stored = store.change(
        home, page_path(page->id, "joined", join_names(people)), kPagerActor, [&](Draft& draft) {
          for (const std::string& user : people)
            draft.edit().write(page_path(page->id, "joined", user), pack(join));
        });
    if (is_stored) note_newcomers(store.context(), *page, policy_of(*page, setup), people, setup);
  }
}

PageStart start_for(const alerts::PageNeed& need, std::string text) {
  return {.target = need.target,
          .text = std::move(text),
          .first_step = need.step,
          .first_wait = need.wait_left,
          .returns_to = need.returns_to,
          .also = need.also,
          .skips = need.skips};
}

void prepare_page(Draft& draft, const std::string& page, PageAlerts alerts,
                  const alerts::PageNeed& need) {
  crdt::Edit& edit = draft.edit();
  alerts.is_fallback = need.is_fallback;
  alerts.is_quiet = need.is_quiet;
  alerts.is_handover = need.is_handover;
  edit.write(page_path(page, "alerts"), pack(alerts));
  if (alerts.count > 0) edit.write(page_path(page, "alert", kRecordedAlerts), "");
  if (need.earlier) edit.write(page_path(page, "earlier"), pack(*need.earlier));
  for (const std::string& window : need.ended_windows)
    edit.write(page_path(page, "after", window), "");
}

void begin_page(PageStore& store, const PageRef& ref, const std::optional<PageHold>& hold,
                OnCallSetup& setup) {
  for (std::optional<std::size_t> steps;;) {
    const auto found = store.find(ref);
    if (!found || !found->page || !found->page->escalating()) return;
    const Page& page = *found->page;
    if (hold) {
      store.change(found->incident, page_path(page.id, "held"), kPagerActor,
                   [&](Draft& draft) { hold_page(draft, page, *hold); });
      return;
    }
    const Policy policy = policy_of(page, setup);
    if (policy.steps.empty() || !page.people().empty() || steps == page.steps.size()) return;
    steps = page.steps.size();
    begin_next_step(store, found->incident, page, policy, setup, setup.peer().now);
  }
}

void hold_page(Draft& draft, const Page& page, const PageHold& hold) {
  draft.edit().write(page_path(page.id, "held"), pack(hold));
  record_for_page(draft, page, EventType::kPageHeld, timestamp_text(hold.until));
}

}  // namespace slack::paging
