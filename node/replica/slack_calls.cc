#include "node/replica/slack_calls.h"

#include <algorithm>

#include "slack/runtime/work/backoff.h"

namespace node {
namespace {

constexpr int kFailuresToYield = 3;
// Long enough for peers that yielded earlier to see that no owner is left, and to resume.
constexpr std::chrono::seconds kYieldMin{1};
// Each time a peer that still fails resumes ownership, work is delayed by a few seconds.
constexpr std::chrono::minutes kYieldMax{10};
constexpr int kUnansweredForOutage = 2;
constexpr std::chrono::seconds kSlackProbeEvery{5};  // While a console is open.

slack::ApiOutcome outcome_of_call(const slack::CallTarget& target, const ApiAnswer& answer) {
  auto outcome = answer.unsent        ? slack::ApiOutcome{slack::ApiVerdict::kUnsent, "not sent"}
                 : target.url.empty() ? slack::read_answer(answer.status, answer.body)
                                      : slack::read_url_answer(answer.status);
  if (answer.date != crdt::WallTime{}) outcome.date = answer.date;
  outcome.granted_scopes = answer.scopes;
  return outcome;
}

bool is_unanswered(const slack::ApiOutcome& outcome) {
  return outcome.verdict == slack::ApiVerdict::kUnsent ||
         outcome.verdict == slack::ApiVerdict::kUnknown;
}

// Nothing retries a view, so this is the only trace. Slack's details name the invalid field.
std::string view_failure_text(const slack::CallTarget& target, const slack::ApiOutcome& outcome) {
  return std::string(target.method) + " failed in " + target.installation + ": " + outcome.error +
         (outcome.detail.empty() ? "" : " ") + outcome.detail;
}

}  // namespace

slack::ClusterView cluster_view(const ReplicaCore& core) {
  if (!core.peer) return {.suffix = core.suffix()};
  const gossip::Peer::Reach reach = core.peer->reach();
  const bool complete = reach.linked == reach.others || core.peer->complete();
  return {1 + reach.others, 1 + (complete ? reach.others : reach.linked), core.suffix()};
}

// The previous owner of the work may have just used the burst. A joining peer can be the next.
void SlackCalls::watch_takeovers(crdt::Instant now) {
  if (!enabled()) return;
  const std::uint64_t takeovers = core_.peer->takeovers();
  if (std::exchange(takeovers_, takeovers) != takeovers || core_.joining())
    budget_.forfeit_bursts(now);
}

crdt::Instant SlackCalls::next_at(crdt::Instant now, const slack::CallTarget& target) {
  const slack::ClusterView cluster = cluster_view(core_);
  budget_.share(cluster.reachable, cluster.peers);
  // Its trigger expires in three seconds, so it waits for neither the budget nor an outage.
  if (target.method == slack::kOpenView) {
    return budget_.held_until(now, target.installation, target.method);
  }
  crdt::Instant at = budget_.next(now, target.installation, target.method, target.channel);
  const auto wait_for = [&](std::string_view method) {
    const auto outage = outages_.find({target.installation, method});
    if (outage != outages_.end()) at = std::max(at, outage->second.until);
  };
  wait_for(target.method);
  if (target.uses_bot()) wait_for({});
  return at;
}

bool SlackCalls::call(crdt::Instant now, const slack::CallTarget& target,
                      const std::string& bot_token, std::string arguments,
                      slack::OnCallResult on_result) {
  if (!core_.config.slack_calls || next_at(now, target) > now) return false;
  budget_.spend(now, target.installation, target.method, target.channel);
  ApiCall call{draw_id(), target.installation, target.method, "{}",
               target.uses_bot() ? bot_token : target.token};
  call.url = target.url;
  (target.method == slack::kSetPhoto ? call.image : call.body) = std::move(arguments);
  in_flight_.emplace(call.call, InFlight{target, bot_token.empty(), std::move(on_result)});
  core_.effects.calls.push_back(std::move(call));
  ++sent_;
  return true;
}

void SlackCalls::complete(const crdt::Now& now, const ApiAnswer& answer) {
  if (probe_ == answer.call) return complete_probe(now.steady, answer);
  const auto entry = in_flight_.extract(answer.call);
  if (!entry) return;
  const InFlight& call = entry.mapped();
  const slack::ApiOutcome outcome = outcome_of_call(call.target, answer);
  track_reachability(now.steady, answer);
  track_failures(now.steady, call, answer, outcome);
  count_outcome(outcome);
  if (outcome.verdict == slack::ApiVerdict::kRateLimited) {
    budget_.refused(call.target.installation, call.target.method,
                    now.steady + std::max(answer.retry_after, std::chrono::seconds(1)));
  }
  if (outcome.verdict != slack::ApiVerdict::kDone && call.target.method.starts_with("views.")) {
    core_.note(Level::kWarning, {}, view_failure_text(call.target, outcome));
  }
  call.on_result(outcome);
}

void SlackCalls::complete_probe(crdt::Instant now, const ApiAnswer& answer) {
  probe_.reset();
  track_reachability(now, answer);
  if (answer.status == 429) budget_.refused({}, slack::kTestApi, now + answer.retry_after);
}

void SlackCalls::track_reachability(crdt::Instant now, const ApiAnswer& answer) {
  const bool answered = !answer.unsent && answer.status > 0 && answer.status < 500;
  unanswered_in_a_row_ = answered ? 0 : std::min(unanswered_in_a_row_ + 1, kUnansweredForOutage);
  // A first failure is checked at once.
  probe_at_ = unanswered_in_a_row_ == 1 ? now : now + kSlackProbeEvery;
}

void SlackCalls::track_failures(crdt::Instant now, const InFlight& call, const ApiAnswer& answer,
                                const slack::ApiOutcome& outcome) {
  const slack::CallTarget& target = call.target;
  const bool bad_transport = is_unanswered(outcome) && answer.status != 200;
  const bool bad_token = target.uses_bot() && outcome.verdict == slack::ApiVerdict::kNoAccess;
  track_outage(now, {target.installation, target.method}, target.channel, bad_transport);
  if (target.uses_bot() && !is_unanswered(outcome)) {
    track_outage(now, {target.installation, {}}, {}, bad_token);
  }
  // All peers share the tokens from OAuth. not_authed means that the workspace has no token.
  const bool own_fault = bad_token && call.configured_token && outcome.error != "not_authed";
  failures_in_a_row_ = bad_transport || own_fault ? failures_in_a_row_ + 1 : 0;
  if (failures_in_a_row_ >= kFailuresToYield && core_.peer && core_.peer->reach().linked > 0)
    yielded_at_ = now;
}

void SlackCalls::count_outcome(const slack::ApiOutcome& outcome) {
  if (is_unanswered(outcome)) {
    ++unanswered_;
  } else if (outcome.verdict == slack::ApiVerdict::kRateLimited) {
    ++rate_limited_;
  } else if (outcome.verdict != slack::ApiVerdict::kDone) {
    ++refused_;
  }
}

void SlackCalls::track_outage(crdt::Instant now, const OutageKey& key, const std::string& channel,
                              bool failed) {
  constexpr std::chrono::seconds kProbeIntervalMax{30};  // Bounds the delay after Slack recovers.
  if (!failed) {
    outages_.erase(key);
    return;
  }
  Outage& outage = outages_.try_emplace(key, Outage{.first_channel = channel}).first->second;
  if (outage.failures == 0 && !channel.empty() && channel == outage.first_channel) return;
  if (outage.until > now) return;  // Concurrent calls count as one failure.
  outage.until = now + slack::work::backoff(++outage.failures, kProbeIntervalMax);
}

// The probe needs no token, and its result does not affect ownership.
bool SlackCalls::is_unreachable(crdt::Instant now) {
  if (!enabled()) return false;
  if (!probe_ && now >= probe_at_ && budget_.held_until(now, {}, slack::kTestApi) <= now) {
    probe_ = draw_id();
    core_.effects.calls.push_back({*probe_, "", slack::kTestApi, "{}", ""});
  }
  return unanswered_in_a_row_ == kUnansweredForOutage;
}

bool SlackCalls::yields_ownership(crdt::Instant now) {
  if (yielded_at_ && now >= *yielded_at_ + kYieldMin &&
      (now >= *yielded_at_ + kYieldMax || !core_.peer->has_substitute())) {
    yielded_at_.reset();
  }
  return yielded_at_.has_value();
}

void SlackCalls::add_to(Status& status) const {
  if (!enabled()) return;
  status.counters["slack_calls"] = sent_;
  status.counters["slack_calls_rate_limited"] = rate_limited_;
  status.counters["slack_calls_refused"] = refused_;
  status.counters["slack_calls_unanswered"] = unanswered_;
}

}  // namespace node
