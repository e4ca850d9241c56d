#include "simulation/paging/senders.h"

#include <algorithm>

#include "simulation/paging/requests.h"
#include "simulation/plan/paging.h"
#include "slack/base/json/json_reader.h"

namespace simulation {
namespace {

constexpr Duration kPagingRetryPause = 1s;

// Whether the product may refuse the step with this status.
bool is_valid_refusal(const PagingAttempt& attempt, int status) {
  const PagingStep& step = attempt.step;
  if (status == 404) return step.action == PagingAction::kEnd;  // The window is on its way.
  if (status == 400) {  // The peer's clock is past the end of a window that was planned ahead.
    return step.delay > 0us &&
           attempt.clock.high + 2s >= kRunBegins + step.at + step.delay + step.lasts;
  }
  return status == 0 || status == 503;
}

}  // namespace

void PagingSenders::schedule() {
  for (NodeIndex peer = 0; peer < configured_.size(); ++peer) {
    scheduler_.at(kPagingRetryPause, [this, peer] { configure(peer); });
  }
  for (const PagingStep& step : plan_.paging) {
    if (step.action == PagingAction::kFire && step.zones.empty()) pages_.always_due(step.name);
    scheduler_.at(step.at, [this, &step] { perform(step); });
  }
}

// Each peer gets the settings from the operator, so that none takes an alert without them.
void PagingSenders::configure(NodeIndex peer) {
  admin_.ask(peer, paging_settings_request(plan_), [this, peer](const auto& answer) {
    configured_[peer] = answer.status == 200;
    if (!configured_[peer]) scheduler_.after(kPagingRetryPause, [this, peer] { configure(peer); });
  });
}

void PagingSenders::retry(const PagingStep& step, std::size_t attempt) {
  if (attempt + 1 == step.peers.size()) return;
  scheduler_.after(kPagingRetryPause, [this, step, attempt] { perform(step, attempt + 1); });
}

void PagingSenders::perform(const PagingStep& step, std::size_t attempt) {
  const NodeIndex peer = step.peers[attempt];
  const Time now = scheduler_.now();
  PagingAttempt sent{.step = step, .sent = now, .clock = clock_range_of(machines_, peer, now)};
  if (step.action == PagingAction::kEnd) {
    sent.window = window_ids_[step.name];
    if (sent.window.empty()) return retry(step, attempt);
    pages_.ended_early(sent.window);
  }
  if (!configured_[peer] || !machines_[peer].running()) return retry(step, attempt);
  sent.before = read_key_version(machines_[peer].store(), step.name);
  admin_.ask(peer, paging_request(plan_, step, sent.window),
             [this, sent, peer, attempt](const AdminClient::Answer& answer) {
               answered(sent, peer, answer);
               if (answer.status / 100 != 2) retry(sent.step, attempt);
             });
}

void PagingSenders::answered(PagingAttempt attempt, NodeIndex peer,
                             const AdminClient::Answer& answer) {
  const PagingStep step = attempt.step;
  const ClockRange clock = clock_range_of(machines_, peer, scheduler_.now());
  attempt.clock = {std::min(attempt.clock.low, clock.low),
                   std::max(attempt.clock.high, clock.high)};
  attempt.accepted = answer.status / 100 == 2;
  const bool excused = !attempt.accepted && is_valid_refusal(attempt, answer.status);
  if (coverage_.runs_unless(excused, Check::kPagingRequestIsServed) && !attempt.accepted) {
    return verdict_.fail({Check::kPagingRequestIsServed,
                          description_of(step) + ": " + answer.error_text(), scheduler_.now()});
  }
  if (step.action == PagingAction::kBeat) {
    if (attempt.accepted) heartbeats_.accepted(step.name, attempt.sent);
    return;
  }
  if (attempt.accepted && step.action == PagingAction::kStart) {
    attempt.window = window_ids_[step.name] = slack::string_at(answer.body, "id");
  }
  record(std::move(attempt), peer, answer.status != 0);
}

// A peer that is paused or waits for its disk handles a request after the sender has given up.
void PagingSenders::record(PagingAttempt attempt, NodeIndex peer, bool answered) {
  attempt.done = scheduler_.now();
  const ClockRange clock = clock_range_of(machines_, peer, attempt.done);
  attempt.clock = {std::min(attempt.clock.low, clock.low),
                   std::max(attempt.clock.high, clock.high)};
  if (!answered && machines_[peer].running()) {
    const bool idle = !machines_[peer].process().busy();
    return scheduler_.after(100ms, [this, attempt, peer, idle] { record(attempt, peer, idle); });
  }
  attempt.after = read_key_version(machines_[peer].store(), attempt.step.name);
  attempts_.push_back(std::move(attempt));
}

}  // namespace simulation
