#include "slack/features/paging/work/escalator.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/features/paging/providers/http.h"
#include "slack/features/paging/work/steps.h"
#include "slack/features/paging/work/transmit.h"

namespace slack::paging {
namespace {

constexpr std::chrono::milliseconds kTurnPerPeer{100};
constexpr std::size_t kTurnsWaitedMax = 5;
// For changes of contacts, policies and the clock.
constexpr std::chrono::minutes kPageRecheckEvery{1};
// For a policy or a provider that another peer may have.
constexpr std::chrono::seconds kOtherPeersWait{10};
// After a long stop, older steps are not made up for.
constexpr std::chrono::hours kCatchUpMax{1};
constexpr std::chrono::seconds kClockLeadMax{5};  // Of this peer, over the one that began a step.
constexpr std::chrono::seconds kOwnerPollsEvery{10};
constexpr std::chrono::seconds kOthersPollEvery{60};
constexpr int kPagedIncidentsPerPass = 16;

}  // namespace

Escalator::Escalator(PageStore& store, Dispatcher& dispatcher)
    : store_(store),
      context_(store.context()),
      dispatcher_(dispatcher),
      queue_(context_, {.items_per_pass = kPagedIncidentsPerPass, .rests = true}) {}

void Escalator::changed(const ChannelId& incident, std::uint64_t row) {
  const auto document = context_.document(incident.incident_key());
  if (document && !has_pages(**document)) return;
  queue_.set_row(incident, row);
  queue_.wait_until(incident, context_.now().steady);
}

void Escalator::maintenance_changed() {
  for (const ChannelId& id : incidents()) queue_.wait_until(id, context_.now().steady);
}

std::optional<crdt::Instant> Escalator::tick() {
  return queue_.run([this](const ChannelId& id) { examine(id); });
}

std::vector<ChannelId> Escalator::incidents() const {
  std::vector<ChannelId> ids;
  for (const auto& [id, item] : queue_.items()) ids.push_back(id);
  return ids;
}

crdt::Instant Escalator::steady_time_of(crdt::WallTime time) const {
  using Duration = crdt::WallClock::duration;
  const Duration left = time - context_.cluster_time();
  return context_.now().steady + std::clamp<Duration>(left, {}, 2 * kMessageLifetime);
}

void Escalator::examine(const ChannelId& id) {
  const crdt::Instant now = context_.now().steady;
  const auto document = context_.document(id.incident_key());
  if (!document) return queue_.wait_until(id, now + work::kRepairWait);
  const Incident incident = read_incident(**document, id);
  if (incident.merged_into) return;
  const bool open = incident.open();
  const std::vector<Page> pages = read_pages(**document);
  OnCallSetup setup(context_);
  std::optional<Maintenance> maintenance;  // Only pages with alerts need it.
  Sightings before = std::exchange(queue_.at(id), {});
  for (auto page = pages.begin(); page != pages.end(); ++page) {
    const auto earlier = before.find(page->id);
    const bool same = earlier != before.end() && earlier->second.steps == page->steps.size();
    Sighting& seen = queue_.at(id)[page->id] =
        same ? earlier->second : Sighting{page->steps.size(), now};
    const Turn turn{id, *page, setup, seen};
    if (page->waiting() && !open) {
      // Reopening the incident must not resume the page.
      change_at(turn, now, page_path(page->id, "stopped"), kPagerActor,
                [&](Draft& draft) { draft.edit().write(page_path(page->id, "stopped"), ""); });
    } else if (page->waiting()) {
      if (page->has_alerts()) {
        if (!maintenance) maintenance.emplace(context_);
        if (apply_maintenance(turn, *maintenance)) continue;
      }
      queue_messages(turn);
      if (page->escalating()) advance(turn);
    } else {
      withdraw_pushes(turn);
      const bool latest = std::none_of(page + 1, pages.end(), [&](const Page& later) {
        return later.start.target == page->start.target;
      });
      if (open && latest && !page->stopped) time_out_acknowledgement(turn);
    }
  }
  if (setup.incomplete()) queue_.wait_until(id, now + work::kRepairWait);
}

void Escalator::change_at(const Turn& turn, crdt::Instant due, const std::string& cause,
                          std::string_view actor, const std::function<void(Draft&)>& write) {
  const crdt::Instant now = context_.now().steady;
  if (due > now) return queue_.wait_until(turn.incident, std::min(due, now + kPageRecheckEvery));
  const crdt::Instant since = turn.seen.due_since.value_or(now);
  turn.seen.due_since = since;
  const std::size_t ahead = std::min(context_.owner_rank(kPagingOwnerKey).index, kTurnsWaitedMax);
  if (!queue_.reached(turn.incident, since + kTurnPerPeer * ahead)) return;
  store_.change(turn.incident, cause, actor, write);
  // If it was stored, the log reports the document before then.
  queue_.wait_until(turn.incident, now + work::kPollEvery);
}

bool Escalator::apply_maintenance(const Turn& turn, const Maintenance& maintenance) {
  const Page& page = turn.page;
  const crdt::Instant now = context_.now().steady;
  const crdt::WallTime time = maintenance_time(page, context_.cluster_time());
  if (const auto next = maintenance.next_change(time); next && (page.hold || !page.exhausted)) {
    queue_.wait_until(turn.incident, std::min(steady_time_of(*next), now + kPageRecheckEvery));
  }
  if (const auto hold = hold_due(page, maintenance, time)) {
    change_at(turn, now, page_path(page.id, "held"), kPagerActor,
              [&](Draft& draft) { hold_page(draft, page, *hold); });
    return true;
  }
  if (!page.hold) return false;
  withdraw_pushes(turn);
  std::set<std::string> uncovered;
  for (const auto& [name, labels] : page.firing_alerts) {
    if (maintenance.covering(labels, time, page.ended_windows) == nullptr) uncovered.insert(name);
  }
  if (uncovered.empty() || crdt::injected(crdt::Bug::kHeldPageNeverReleased)) return true;
  // The page can reach this peer before its window does.
  const Window* window = maintenance.find(page.hold->window);
  // The new page can reach another peer before the window's early end does.
  std::set<std::string> ended = page.ended_windows;
  const bool ended_early = window != nullptr && window->end < page.hold->until;
  if (ended_early && window->end <= time) ended.insert(page.hold->window);
  change_at(turn, window != nullptr ? now : steady_time_of(page.hold->until),
            page_path(page.id, "released") + join_names(uncovered), kPagerActor,
            [&](Draft& draft) { release_alerts(draft, page, uncovered, ended); });
  return true;
}

void Escalator::advance(const Turn& turn) {
  const Page& page = turn.page;
  const Policy policy = turn.setup.policy_for(page.start.target).value_or(Policy());
  const crdt::WallTime nominal = next_step_due(page, policy, turn.setup);
  // The wait ends by the monotonic clock too, in case the previous step was dated in the future.
  const std::chrono::seconds wait(page.steps.empty() ? 0 : page.steps.back().wait_seconds);
  crdt::Instant due = std::min(steady_time_of(nominal), turn.seen.at + wait);
  if (policy.steps.empty()) {
    if (turn.setup.incomplete()) return;
    due = std::max(due, turn.seen.at + kOtherPeersWait);
  }
  const crdt::WallTime now = context_.cluster_time();
  const crdt::WallTime time = std::clamp<crdt::WallTime>(nominal, now - kCatchUpMax, now);
  change_at(turn, due, page_path(page.id, "step", std::to_string(page.steps.size())), kPagerActor,
            [&](Draft& draft) { begin_next_step(draft, page, policy, turn.setup, time); });
}

void Escalator::queue_messages(const Turn& turn) {
  const Page& page = turn.page;
  // Delays run by the monotonic clock from when this peer saw the step. A step that was dated in
  // the future then holds back no message, and a standby with a fast clock does not take over one
  // that is not yet due on the owner. The wall clock counts if the step arrived late.
  crdt::WallTime now = context_.cluster_time() - kClockLeadMax;
  const auto elapsed = context_.now().steady - turn.seen.at;
  for (const PageStep& step : page.steps) {
    now = std::max(now, step.at + std::chrono::floor<crdt::WallClock::duration>(elapsed));
  }
  // After a long stop, the missed steps come first, so that one message covers them all.
  const crdt::Instant caught_up = turn.seen.at + std::chrono::seconds(1);
  const bool behind = page.escalating() && !page.steps.empty() &&
                      page.steps.back().ends_at() + kOtherPeersWait < now;
  if (behind && !queue_.reached(turn.incident, caught_up)) return;
  for (const Recipient& recipient : recipients_of(page, turn.setup)) {
    for (const PageStep& step : page.steps) {
      const crdt::WallTime due = step.at + recipient.contact.after;
      if (due > now && has_name(step.people, recipient.user)) {
        queue_.wait_until(turn.incident, context_.now().steady + (due - now));
      }
    }
    poll_provider(turn, recipient);
    const std::uint32_t steps = steps_owed(page, recipient, now);
    if (steps == 0) continue;
    if (can_send(context_, recipient.contact)) {
      dispatcher_.queue(turn.incident, page, recipient, steps);
    } else {
      report_missing_provider(turn, recipient, steps);
    }
  }
  // The item keeps its log row, which brings back unsent messages after a restart.
  if (!page.steps.empty() && now < page.steps.back().at + kMessageLifetime) {
    queue_.wait_until(turn.incident, context_.now().steady + kPageRecheckEvery);
  }
}

void Escalator::report_missing_provider(const Turn& turn, const Recipient& recipient,
                                        std::uint32_t steps) {
  const crdt::WallTime due = turn.page.steps.at(steps - 1).at + recipient.contact.after;
  const auto ahead = kTurnPerPeer * context_.owner_rank(kPagingOwnerKey).index;
  if (!queue_.reached(turn.incident, steady_time_of(due + kOtherPeersWait + ahead))) return;
  store_.record_failure({turn.incident, turn.page.id}, recipient.route(),
                        {.steps = steps, .at = context_.cluster_time()}, "it is not configured");
}

void Escalator::poll_provider(const Turn& turn, const Recipient& recipient) {
  const Provider& provider = *recipient.contact.provider;
  if (provider.poll == nullptr || !can_send(context_, provider)) return;
  const auto sent = turn.page.sent.find(recipient.route());
  if (sent == turn.page.sent.end() || sent->second.external_id.empty()) return;
  if (sent->second.at + provider.polled_for < context_.cluster_time()) return;
  const bool owner = context_.owner_rank(kPagingOwnerKey).index == 0;
  const auto period = owner ? kOwnerPollsEvery : kOthersPollEvery;
  if (!queue_.reached(turn.incident,
                      std::max(turn.seen.at, turn.seen.polled_at[recipient.route()]) + period))
    return;
  turn.seen.polled_at[recipient.route()] = context_.now().steady;
  queue_.wait_until(turn.incident, context_.now().steady + period);
  HttpCall call =
      provider.poll(provider.settings_in(context_.settings()), sent->second.external_id);
  call.timeout = kProviderTimeout;
  context_.request(std::move(call), [this, &provider, ref = PageRef{turn.incident, turn.page.id},
                                     user = recipient.user](const HttpResult& result) {
    if (provider.is_acknowledged(result)) store_.acknowledge(ref, user);
  });
}

void Escalator::withdraw_pushes(const Turn& turn) {
  const auto recent = [&](const auto& sent) {
    const Provider* provider = find_provider(provider_name_in(sent.first));
    return provider != nullptr &&
           sent.second.at + provider->withdrawn_within > context_.cluster_time();
  };
  if (std::ranges::none_of(turn.page.sent, recent)) return;
  for (const Recipient& recipient : recipients_of(turn.page, turn.setup)) {
    const auto sent = turn.page.sent.find(recipient.route());
    if (sent == turn.page.sent.end() || !recent(*sent)) continue;
    dispatcher_.queue_withdrawal(turn.page, recipient, sent->second);
  }
}

void Escalator::time_out_acknowledgement(const Turn& turn) {
  const Page& page = turn.page;
  const auto timeout = turn.setup.policy(page.start.target).value_or(Policy()).ack_timeout;
  if (!timeout) return;
  change_at(turn, steady_time_of(page.acknowledgements.back().at + *timeout),
            page_path(page.id, "again"), kPagerActor,
            [&](Draft& draft) { page_again(draft, page); });
}

}  // namespace slack::paging
