#include "simulation/paging/senders.h"

#include <algorithm>

#include "simulation/plan/paging.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"

namespace simulation {
namespace {

constexpr Duration kPagingRetryPause = 1s;

}  // namespace

void PagingSenders::schedule() {
  for (NodeIndex peer = 0; peer < cluster_.size(); ++peer) {
    scheduler_.at(peer == 0 ? 1s : 3s, [this, peer] { configure(peer); });
  }
  for (const PagingStep& step : plan_.paging) {
    if (!is_provider_fault(step.action)) scheduler_.at(step.at, [this, &step] { perform(step); });
  }
}

// The operator applies the settings on each initial member that has not got them from another.
void PagingSenders::configure(NodeIndex peer) {
  if (!cluster_.placement().is_member(peer) || scheduler_.now() > plan_.options.length + 10s)
    return;
  for (const PagingAttempt* attempt : ledger_.attempts_of(PagingAction::kConfigure)) {
    if (ledger_.moments.back().is_sure(peer, *attempt)) return;
  }
  perform({PagingAction::kConfigure, scheduler_.now(), "", {peer}});
  scheduler_.after(2 * kPagingRetryPause, [this, peer] { configure(peer); });
}

std::optional<PagingSenders::Target> PagingSenders::target_of(const PagingStep& step) const {
  const auto find_in = [&](const std::map<std::string, Target>& targets) {
    const auto found = targets.find(step.name);
    return found == targets.end() ? std::nullopt : std::optional(found->second);
  };
  if (step.action == PagingAction::kEnd) return find_in(windows_);
  if (step.action == PagingAction::kClose) return find_in(incidents_);
  if (step.action == PagingAction::kReopen) return find_in(closed_);
  if (step.action == PagingAction::kCloseSummary) return summary_;
  if (step.action == PagingAction::kAttach && declared_.empty()) return std::nullopt;
  if (step.action == PagingAction::kClear && !alerts_.contains(titles_of(step).front()))
    return std::nullopt;
  const bool is_command = is_alert_command(step.action);
  if (step.action != PagingAction::kAnswer && !is_command) return Target{};
  for (std::size_t index = ledger_.messages.size(); index-- > 0;) {
    const PageMessage& message = ledger_.messages[index];
    if (!message.delivered || (!step.person.empty() && message.person != step.person)) continue;
    for (const auto& [title, ids] : message.alerts) {
      if (title.substr(0, title.find(' ')) != step.name) continue;
      return is_command ? Target{*ids.begin(), index, title} : Target{message.link, index};
    }
  }
  return std::nullopt;
}

void PagingSenders::perform(const PagingStep& step, std::size_t tried) {
  const auto retry = [this, step, tried] {
    if (tried + 1 == step.peers.size()) return;
    scheduler_.after(kPagingRetryPause, [this, step, tried] { perform(step, tried + 1); });
  };
  const NodeIndex peer = cluster_.placement().route(step.peers[tried]);
  const std::optional<Target> target = target_of(step);
  if (!target || !cluster_.machine(peer).running()) return retry();
  if (step.action == PagingAction::kClose) closed_[step.name] = *target;
  const std::size_t index = ledger_.attempts.size();
  ledger_.attempts.push_back({.step = step,
                              .peer = peer,
                              .sent = scheduler_.now(),
                              .clock = clock_range_of(cluster_.machines(), scheduler_.now()),
                              .before = arrivals_.holdings(peer),
                              .target = target->index,
                              .title = target->title});
  const std::uint64_t generation = cluster_.machine(peer).store_generation();
  admin_.ask(peer, paging_request(alerts_, step, target->id, declared_),
             [this, index, generation, retry](const AdminClient::Response& answer) {
               answered(index, generation, answer);
               if (answer.status / 100 != 2) retry();
             });
}

bool PagingSenders::is_valid_refusal(const PagingAttempt& attempt, int status) const {
  const PagingStep& step = attempt.step;
  if (status == 0 || status == 503) return true;
  if (step.action == PagingAction::kAnswer) {
    const std::string& person = ledger_.messages[attempt.target].person;
    if (!ledger_.attempts_of(PagingAction::kLeave, person).empty()) return true;
  }
  // Even without faults, a new alert or incident takes a moment to reach the peer.
  const bool is_command = is_alert_command(step.action);
  if (status == 404 &&
      (step.action == PagingAction::kClose || step.action == PagingAction::kCloseSummary) &&
      !attempt.follows(ledger_.attempts[attempt.target]))
    return true;
  if (status == 404 && is_command) {
    const PageMessage& message = ledger_.messages[attempt.target];
    if (attempt.sent <= message.at + kMomentEvery ||
        !attempt.before.includes(ledger_.holdings_of(message)))
      return true;
  }
  // The alert may be in an incident already.
  if (status == 422 && step.action == PagingAction::kAttach) return true;
  // The peer may lack the settings, and the policy "twice" may reach nobody.
  if (status == 422 && is_command) {
    return step.action != PagingAction::kSnooze &&
           (!plan_.faults.empty() || !ledger_.attempts_of(PagingAction::kLeave, "U8").empty());
  }
  // The peer may lack the heartbeat, the schedule, the window, the incident, the alert or the key
  // of the link.
  if (status == 404) return step.action >= PagingAction::kBeat && !plan_.faults.empty();
  if (status == 409) return step.action == PagingAction::kReopen;  // Its group has a new incident.
  if (status == 422 && step.action == PagingAction::kOverride && !step.person.empty() &&
      !ledger_.attempts_of(PagingAction::kLeave, step.person).empty())
    return true;
  // The peer's clock is past the planned end.
  return (status == 400 || status == 422) && step.lasts > 0us &&
         attempt.clock.high + 1s >= planned_start(step) + step.lasts;
}

void PagingSenders::answered(std::size_t index, std::uint64_t generation,
                             const AdminClient::Response& answer) {
  finish(index, generation, answer.status != 0);
  PagingAttempt& attempt = ledger_.attempts[index];
  const PagingStep& step = attempt.step;
  attempt.accepted = answer.status / 100 == 2;
  const bool excused = !attempt.accepted && is_valid_refusal(attempt, answer.status);
  if (coverage_.runs_unless(excused, Check::kPagingRequestIsServed) && !attempt.accepted) {
    verdict_.fail(
        {Check::kPagingRequestIsServed,
         description_of(step) + ": " + std::to_string(answer.status) + ' ' + answer.error_text(),
         scheduler_.now()});
  }
  // A command for an alert that has ended does nothing.
  const bool is_void =
      attempt.accepted && is_alert_command(step.action) && answer.body.at("changed") == false;
  attempt.accepted &= !is_void;
  // `unack` also counts against an earlier answer that its peer lacks.
  const auto is_unseen_answer = [&](const PagingAttempt& other) {
    return (other.step.action == PagingAction::kSnooze ||
            other.step.action == PagingAction::kAnswer) &&
           other.step.name == step.name && other.sent <= attempt.done && !attempt.follows(other);
  };
  const bool counts_later = step.action == PagingAction::kUnack &&
                            std::ranges::any_of(ledger_.attempts, is_unseen_answer);
  if (answer.status / 100 == 4 || (is_void && !counts_later)) attempt.sent = Time::max();
  if (!attempt.accepted) return;
  if (step.action == PagingAction::kAnswer) coverage_.reach(CoveragePoint::kPageAnswered);
  if (step.action == PagingAction::kStart) {
    windows_[step.name] = {slack::string_at(answer.body, "id")};
    check_window(attempt, answer.body);
  }
  const std::string incident = slack::string_at(answer.body, "incident");
  if (step.action == PagingAction::kDeclare) declared_ = incident;
  if (step.action != PagingAction::kFire && step.action != PagingAction::kTrigger) return;
  if (slack::string_at(answer.body, "action") == "capped") summary_ = {incident, index};
  // Its service has it, or an incident that it may share with other alerts.
  if (incident.empty() || alerts_.at(titles_of(step).front()).first.team == "desk") return;
  const auto known = incidents_.find(step.name);
  if (slack::string_at(answer.body, "action") == "opened" ||
      (known != incidents_.end() && known->second.id == incident)) {
    incidents_[step.name] = {incident, index};
  }
}

// A peer that is paused or waits for its disk handles a request after the sender has given up.
void PagingSenders::finish(std::size_t index, std::uint64_t generation, bool answered) {
  PagingAttempt& attempt = ledger_.attempts[index];
  Machine& machine = cluster_.machine(attempt.peer);
  const ClockRange clock = clock_range_of(cluster_.machines(), scheduler_.now());
  attempt.clock = {std::min(attempt.clock.low, clock.low),
                   std::max(attempt.clock.high, clock.high)};
  if (!answered && machine.running()) {
    const bool idle = !machine.process().busy();
    return scheduler_.after(100ms,
                            [this, index, generation, idle] { finish(index, generation, idle); });
  }
  attempt.done = scheduler_.now();
  if (machine.store_generation() == generation) attempt.after = arrivals_.mark(attempt.peer);
}

// The checks of messages show that the window then lasts as long as the answer says.
void PagingSenders::check_window(const PagingAttempt& attempt, const nlohmann::json& body) {
  const PagingStep& step = attempt.step;
  const auto start = slack::parse_rfc3339(slack::string_at(body, "start"));
  const auto end = slack::parse_rfc3339(slack::string_at(body, "end"));
  coverage_.ran(Check::kWindowHasItsLength);
  const auto lasts = std::chrono::floor<std::chrono::seconds>(step.lasts);
  if (start && end == (step.delay > 0us ? planned_start(step) : *start) + lasts) return;
  verdict_.fail(
      {Check::kWindowHasItsLength, description_of(step) + ": " + body.dump(), scheduler_.now()});
}

}  // namespace simulation
