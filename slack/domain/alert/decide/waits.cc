#include "slack/domain/alert/decide/waits.h"

#include <algorithm>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/incident/model/audience.h"

namespace slack::alerts {
namespace {

// Returns when the alert began to fire, if pauses shorter than `gap` do not count.
crdt::WallTime firing_since(const AlertRecord& record, std::chrono::seconds gap) {
  const Listing& current = record.current();
  crdt::WallTime since = current.began != crdt::WallTime()
                             ? current.began
                             : record.details.value().alert.since.value_or(current.start);
  std::chrono::seconds pause = current.pause;
  for (auto one = record.listings.rbegin(); one != record.listings.rend(); ++one) {
    if (record.has_ended(*one) && std::exchange(pause, one->pause) >= gap) return since;
    since = std::min(since, one->began != crdt::WallTime() ? one->began : one->triggered);
  }
  // The record has forgotten when the flapping began.
  return record.listings.size() >= kListingsKept ? crdt::WallTime() : since;
}

}  // namespace

std::optional<Silence> wait_before(AlertCase& alert, const Chain& chain, const PageNeed& need) {
  const Surroundings& around = alert.around;
  if (need.is_requested || need.is_handover || alert.routing.is_request ||
      (need.earlier && need.earlier->sends_step))
    return std::nullopt;
  const std::string& target = chain.round.policy;
  Silence wait{Silence::Reason::kDelay, "", "policies/" + target};
  const std::optional<oncall::Policy>& policy = around.policy(target);
  const bool is_first = !target.empty() && !need.begins_again &&
                        std::ranges::none_of(alert.record.pages, [&](const PageEntry& entry) {
                          return entry.policy == target && alert.is_covered(entry.version);
                        });
  if (is_first && policy && policy->delay.count() > 0)
    wait.until = around.past(firing_since(alert.record, policy->delay)) + policy->delay;
  const oncall::Service* service = around.config.service(alert.routing.service);
  const std::optional<GroupTurn>& turn = alert.record.turn;
  if (is_first && service != nullptr && service->group_by && turn && turn->waits) {
    const std::chrono::seconds interval = service->group_interval;
    if (const crdt::WallTime due = around.past(turn->at - interval) + interval; due > wait.until)
      wait = {Silence::Reason::kDelay, "", "services/" + alert.routing.service, due};
  }
  if (service != nullptr && service->holds(!need.is_quiet) &&
      !crdt::injected(crdt::Bug::kQuietPageIgnoresHours)) {
    if (const crdt::WallTime opens = around.next_opening(service->hours.value());
        opens > wait.until)
      wait = {Silence::Reason::kHours, "", "services/" + alert.routing.service, opens};
  }
  return wait.until && !alert.has_passed(*wait.until) ? std::optional(wait) : std::nullopt;
}

// Windows are not evaluated at a time before the page's start or its hold. Otherwise two peers
// with different clocks would hold and release the alert in turns.
MaintenanceState maintenance_of(AlertCase& alert, const Chain& chain) {
  const oncall::Maintenance& maintenance = alert.around.maintenance;
  MaintenanceState state;
  if (alert.routing.is_request) return state;
  crdt::WallTime time = alert.around.now;
  std::optional<PageHold> held;
  for (const PageEntry* entry : {chain.own, chain.last}) {
    const Progress* page = progress_in(entry);
    if (page == nullptr || !alert.record.is_this_firing(entry->version)) continue;
    time = std::max({time, page->started_at, page->hold ? page->hold->at : time});
    state.ended_windows.merge(split_names(page->ended_windows));
    if (page->hold && goes_on(*entry)) held = page->hold;
  }
  const bool has_begun = progress_in(chain.own) != nullptr && chain.own->progress()->steps > 0;
  if (has_begun && crdt::injected(crdt::Bug::kMaintenanceHoldsFirstStepOnly)) return state;
  if (const auto next = maintenance.next_change(time)) alert.changes_at(*next);
  if (const oncall::Window* window =
          maintenance.covering(alert.record.details.value().window_labels(), alert.routing.service,
                               alert_id(alert.record.key), time, state.ended_windows)) {
    state.hold = {time, window->end, window->id};
    state.by = window->by;
  } else if (const oncall::Window* known = held ? maintenance.find(held->window) : nullptr) {
    // The next page can reach another peer before the window's early end does.
    if (known->end < held.value().until && known->end <= time)
      state.ended_windows.insert(known->id);
    if (crdt::injected(crdt::Bug::kHeldPageNeverReleased)) state.hold = held;
  } else if (held && !alert.has_passed(held->until)) {
    state.hold = held;  // A page can reach this peer before its window does.
  }
  return state;
}

}  // namespace slack::alerts
