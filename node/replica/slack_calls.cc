#include "node/replica/slack_calls.h"

#include <algorithm>

#include "slack/outbound/backoff.h"

namespace node {

slack::ClusterView cluster_view(const ReplicaCore& core) {
  if (!core.peer) return {.letter = core.letter()};
  const gossip::Peer::Reach reach = core.peer->reach();
  const bool complete = reach.linked == reach.others || core.peer->complete();
  return {1 + reach.others, 1 + (complete ? reach.others : reach.linked), core.letter()};
}

crdt::Instant SlackCalls::next_at(crdt::Instant now, const slack::CallTarget& target) {
  const slack::ClusterView cluster = cluster_view(core_);
  budget_.share(cluster.reachable, cluster.peers);
  crdt::Instant at = budget_.next(now, target.installation, target.method, target.channel);
  const auto wait_for = [&](std::string_view method) {
    const auto outage = outages_.find({target.installation, method});
    if (outage != outages_.end()) at = std::max(at, outage->second.until);
  };
  wait_for(target.method);
  if (target.token.empty()) wait_for({});
  return at;
}

std::optional<slack::CallId> SlackCalls::call(crdt::Instant now, const slack::CallTarget& target,
                                              std::string arguments, OnResult on_result) {
  if (!enabled() || next_at(now, target) > now) return std::nullopt;
  budget_.spend(now, target.installation, target.method, target.channel);
  const ApiCallId id{next_id_++};
  core_.effects.calls.push_back(
      {id, target.installation, target.method, std::move(arguments), target.token});
  in_flight_.emplace(id, InFlight{target, std::move(on_result)});
  ++sent_;
  return slack::CallId{id.value};
}

void SlackCalls::complete(const crdt::Now& now, const ApiAnswer& answer) {
  using slack::ApiVerdict;
  const auto entry = in_flight_.extract(answer.call);
  if (!entry) return;
  const auto& [target, on_result] = entry.mapped();
  const slack::ApiOutcome outcome = slack::read_answer(answer.status, answer.body);
  const bool unknown = outcome.verdict == ApiVerdict::kUnknown;
  track_outage(now.steady, {target.installation, target.method}, unknown && answer.status != 200);
  if (target.token.empty() && !unknown) {
    track_outage(now.steady, {target.installation, {}}, outcome.verdict == ApiVerdict::kNoAccess);
  }
  if (unknown) {
    ++unanswered_;
  } else if (outcome.verdict == ApiVerdict::kRateLimited) {
    ++rate_limited_;
    budget_.hold(target.installation, target.method,
                 now.steady + std::max(answer.retry_after, std::chrono::seconds(1)));
  } else if (outcome.verdict != ApiVerdict::kDone) {
    ++refused_;
  }
  if (on_result) on_result(now, {answer.call.value}, outcome);
}

void SlackCalls::track_outage(crdt::Instant now, const OutageKey& key, bool failed) {
  constexpr std::chrono::seconds kProbeIntervalMax{30};  // Bounds the delay after Slack recovers.
  if (!failed) {
    outages_.erase(key);
    return;
  }
  Outage& outage = outages_[key];
  if (outage.failures > 0 && outage.until > now) return;  // Concurrent calls count as one failure.
  outage.until = now + slack::backoff(++outage.failures, kProbeIntervalMax);
}

void SlackCalls::add_to(Status& status) const {
  if (!enabled()) return;
  status.counters["slack_calls"] = sent_;
  status.counters["slack_calls_rate_limited"] = rate_limited_;
  status.counters["slack_calls_refused"] = refused_;
  status.counters["slack_calls_unanswered"] = unanswered_;
}

}  // namespace node
