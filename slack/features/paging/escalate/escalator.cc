#include "slack/features/paging/escalate/escalator.h"

#include <algorithm>

#include "crdt/base/deadline.h"
#include "slack/domain/alert/incident_facts.h"
#include "slack/domain/incident/links/touches.h"
#include "slack/features/paging/pages/steps.h"
#include "slack/runtime/feature/documents.h"

namespace slack::paging {
namespace {

// For a policy or a provider that another peer may have.
constexpr std::chrono::seconds kOtherPeersWait{10};
// After a longer stop, the missed steps are not made up for: the next one begins with its wait.
constexpr std::chrono::hours kCatchUpMax{1};
constexpr std::chrono::seconds kClockLeadMax{5};  // Of this peer, over the one that began a step.

// Returns nothing while the incident is open.
std::optional<crdt::WallTime> closed_since(const crdt::Document& document,
                                           const Incident& incident) {
  if (!incident.declared) return read_field(document, FieldId{FieldKind::kDeclared}.path()).time();
  return incident.resolved() ? std::optional(incident.phase.time()) : std::nullopt;
}

}  // namespace

Escalator::Escalator(PageStore& store, AlertWatch& watch, Dispatcher& dispatcher,
                     const Turns& turns)
    : store_(store),
      context_(store.context()),
      dispatcher_(dispatcher),
      turns_(turns),
      pushes_(store, dispatcher.outboxes()),
      watch_(watch),
      requests_(store),
      queue_(context_, {.items_per_pass = kPagedIncidentsPerPass, .rests = true}) {}

work::Prefixes Escalator::follows() const {
  return Rechecks::with_setup({documents::kIncident.prefix, documents::kServicePages.prefix});
}

bool Escalator::changed(const work::Change& change) {
  if (documents::kIncident.has(change.key) && incident::touches_only_tasks(change)) return true;
  if (!documents::kIncident.has(change.key) && !documents::kServicePages.has(change.key)) {
    rechecks_.changed(change.key);
  } else if (const auto id = Home::from_key(change.key)) {
    home_changed(*id, change.row);
  }
  return true;
}

void Escalator::home_changed(const Home& incident, std::uint64_t row) {
  const auto document = context_.document(incident.pages_key());
  if (document && !incident.is_service() && !has_pages(**document) &&
      !queue_.items().contains(incident))
    return;
  queue_.set_row(incident, row);
  queue_.wait_until(incident, context_.now().steady);
}

std::optional<crdt::Instant> Escalator::tick() {
  auto deadline = rechecks_.run(
      queue_, [this](const Home& id) { queue_.wait_until(id, context_.now().steady); });
  keep_earliest(deadline, queue_.run([this](const Home& id) { examine(id); }));
  keep_earliest(deadline, pushes_.tick());
  return deadline;
}

void Escalator::examine(const Home& id) {
  const crdt::Instant now = context_.now().steady;
  const auto document = context_.document(id.pages_key());
  const auto facts = alerts::own_facts_of(context_, id);
  if (!document || !facts) return queue_.wait_until(id, now + work::kRepairWait);
  const Incident incident = read_incident(**document, id.as_incident());
  OnCallSetup setup(context_);
  if (incident.merged_into) return on_pages(id, {}, setup);
  const std::vector<Page>& pages = facts->pages;
  on_pages(id, pages, setup);
  Sightings before = std::exchange(queue_.at(id).sightings, {});
  for (const Page& page : pages) {
    const auto earlier = before.find(page.id);
    const bool same = earlier != before.end() && earlier->second.steps == page.steps.size();
    Sighting& seen = queue_.at(id).sightings[page.id] =
        same ? earlier->second : Sighting{page.steps.size(), now};
    const ExaminedPage one{id, page, setup, seen};
    dispatcher_.queue_revisions(id, page);
    pushes_.follow(id, page, setup);
    const crdt::WallTime as_of = page.steps.empty() ? page.start.at : page.steps.back().ends_at();
    if (!page.waiting() || page.hold || !queue_.reached(id, turns_.trusts_at(as_of))) continue;
    queue_messages(one);
    if (page.escalating()) advance(one, page.has_alerts ? crdt::WallTime() : incident.phase.time());
  }
  queue_.at(id).keys_read = KeysRead(setup);
  if (setup.incomplete()) queue_.wait_until(id, now + work::kRepairWait);
  if (!std::ranges::all_of(pages, &Page::has_alerts))
    follow_requests(id, closed_since(**document, incident));
}

void Escalator::follow_requests(const Home& id, std::optional<crdt::WallTime> closed_at) {
  if (watch_.config() == nullptr)
    return queue_.wait_until(id, context_.now().steady + work::kRepairWait);
  alerts::Moment moment = watch_.moment();
  const RequestPager::Plan plan = requests_.plan(moment, id, closed_at);
  Memory& memory = queue_.at(id);
  if (!plan.look_again_at.empty()) {
    memory.keys_read = {};
    queue_.wait_until(id, turns_.steady_time_of(*plan.look_again_at.begin()));
  }
  if (plan.changes.empty()) return memory.has_request_due_since.reset();
  if (!has_turn(id, memory.has_request_due_since, turns_.trusts_at(plan.as_of))) return;
  for (const auto& change : plan.changes) change();
}

bool Escalator::has_turn(const Home& id, std::optional<crdt::Instant>& due_since,
                         crdt::Instant not_before) {
  const crdt::Instant now = context_.now().steady;
  if (!due_since) due_since = now;
  if (!queue_.reached(id, std::max(*due_since + turns_.wait(), not_before))) return false;
  // If the change is stored, the log reports the document before then.
  queue_.wait_until(id, now + work::kPollEvery);
  return true;
}

void Escalator::advance(const ExaminedPage& one, crdt::WallTime resumed_at) {
  const Page& page = one.page;
  const Policy policy = policy_of(page, one.setup);
  const crdt::WallTime nominal = next_step_due(one.incident, page, policy, one.setup);
  // The wait ends by the monotonic clock too, in case the previous step was dated in the future.
  const std::chrono::seconds wait(page.steps.empty() ? 0 : page.steps.back().wait_seconds);
  crdt::Instant due = std::min(turns_.steady_time_of(nominal), one.seen.at + wait);
  if (policy.steps.empty()) {
    if (one.setup.incomplete()) return;
    due = std::max(due, one.seen.at + kOtherPeersWait);
  }
  const crdt::WallTime now = context_.cluster_time();
  const crdt::WallTime time =
      nominal + kCatchUpMax < now ? now : std::min(std::max(nominal, resumed_at), now);
  if (const crdt::Instant steady = context_.now().steady; due > steady) {
    queue_.wait_until(one.incident, std::min<crdt::Instant>(due, steady + one.setup.valid_for()));
  } else if (has_turn(one.incident, one.seen.due_since, due)) {
    begin_next_step(store_, one.incident, page, policy, one.setup, time);
  }
}

void Escalator::queue_messages(const ExaminedPage& one) {
  const Page& page = one.page;
  // Delays run by the monotonic clock from when this peer saw the step. A step that was dated in
  // the future then holds back no message, and a standby with a fast clock does not take over one
  // that is not yet due on the owner. The wall clock counts if the step arrived late.
  crdt::WallTime now = context_.cluster_time() - kClockLeadMax;
  const auto elapsed = context_.now().steady - one.seen.at;
  for (const PageStep& step : page.steps) {
    now = std::max(now, step.at + std::chrono::floor<crdt::WallClock::duration>(elapsed));
  }
  const crdt::WallTime time = context_.cluster_time();
  // After a long stop, the missed steps come first, so that one message covers them all.
  const crdt::Instant caught_up = one.seen.at + std::chrono::seconds(1);
  const bool behind = page.escalating() && !page.steps.empty() &&
                      page.steps.back().ends_at() + kOtherPeersWait < time;
  if (behind && !queue_.reached(one.incident, caught_up)) return;
  for (const Recipient& recipient : recipients_of(page, one.setup)) {
    for (std::size_t step = 0; step < page.steps.size(); ++step) {
      if (const auto due = message_due(page, recipient, step); due && *due > now)
        queue_.wait_until(one.incident, context_.now().steady + (*due - now));
    }
    const std::uint32_t steps = steps_owed(page, recipient, time, now);
    if (steps == 0) continue;
    // This peer's providers can change without a write.
    queue_.wait_until(one.incident, context_.now().steady + kPageRecheckEvery);
    if (can_send(context_, recipient.contact)) {
      dispatcher_.queue(one.incident, page, recipient, steps);
    } else {
      report_missing_provider(one, recipient, steps);
    }
  }
  // The item keeps its log row, which brings back unsent messages after a restart.
  if (!page.steps.empty() && time < page.steps.back().at + kMessageLifetime) {
    queue_.wait_until(one.incident, context_.now().steady + one.setup.valid_for());
  }
}

void Escalator::report_missing_provider(const ExaminedPage& one, const Recipient& recipient,
                                        std::uint32_t steps) {
  const crdt::WallTime due = message_due(one.page, recipient, steps - 1).value();
  if (!queue_.reached(
          one.incident,
          turns_.steady_time_of(due + kOtherPeersWait +
                                std::chrono::floor<std::chrono::milliseconds>(turns_.wait()))))
    return;
  store_.record_failure({one.incident, one.page.id}, recipient.route(),
                        {.steps = steps, .at = context_.cluster_time(), .is_outage = true},
                        "it is not configured");
}

}  // namespace slack::paging
