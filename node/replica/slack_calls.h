// Sends the Web API calls of all features through one rate limiter, and routes their results.
//
// A rate limit, or transport failures in more than one channel, delay one method of one
// installation. An invalid bot token delays all calls that use it. Other errors are left to the
// caller.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "node/replica/core.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/outbound/rate_budget.h"
#include "slack/workspace/outbound/web_api.h"

namespace node {

[[nodiscard]] slack::ClusterView cluster_view(const ReplicaCore& core);

class SlackCalls {
 public:
  // Ids start at the random replica id, because calls of a previous Replica may still be answered.
  explicit SlackCalls(ReplicaCore& core) : core_(core), next_id_(core.self.value >> 1) {}

  [[nodiscard]] crdt::Instant next_at(crdt::Instant now, const slack::CallTarget& target);

  // Whether Slack has asked to wait with this method.
  [[nodiscard]] bool is_rate_limited(crdt::Instant now, const slack::CallTarget& target) const {
    return budget_.held_until(now, target.installation, target.method) > now;
  }

  [[nodiscard]] ApiCallId draw_id() { return {next_id_++}; }

  // Returns false if this peer cannot call Slack or next_at() is in the future. An empty
  // `bot_token` selects the configured one.
  bool call(crdt::Instant now, const slack::CallTarget& target, const std::string& bot_token,
            std::string arguments, slack::OnCallResult on_result);

  // Ignores answers to unknown calls.
  void complete(const crdt::Now& now, const ApiAnswer& answer);

  // Whether this peer should leave owned work to others because its own calls keep failing, for
  // example through a broken proxy or with an outdated token. Call it once per batch.
  [[nodiscard]] bool yields_ownership(crdt::Instant now);

  // Whether the latest calls got no answer. Only the owner of some work calls Slack, so this sends
  // a probe if this peer has no recent result.
  [[nodiscard]] bool is_unreachable(crdt::Instant now);

  void add_to(Status& status) const;

  // Call at the end of every batch, before the features tick.
  void watch_takeovers(crdt::Instant now);

 private:
  struct InFlight {
    slack::CallTarget target;
    bool configured_token = false;
    slack::OnCallResult on_result;
  };

  struct Outage {
    int failures = 0;
    crdt::Instant until = crdt::Instant::min();
    std::string first_channel;  // Failures in this channel alone are not an outage.
  };

  // An installation and a method. An empty method stands for the installation's bot token.
  using OutageKey = std::pair<std::string, std::string_view>;

  [[nodiscard]] bool enabled() const { return core_.config.slack_calls && !core_.read_only(); }
  void complete_probe(crdt::Instant now, const ApiAnswer& answer);
  void track_reachability(crdt::Instant now, const ApiAnswer& answer);  // For is_unreachable().
  // For next_at() and yields_ownership().
  void track_failures(crdt::Instant now, const InFlight& call, const ApiAnswer& answer,
                      const slack::ApiOutcome& outcome);
  void count_outcome(const slack::ApiOutcome& outcome);
  void track_outage(crdt::Instant now, const OutageKey& key, const std::string& channel,
                    bool failed);

  ReplicaCore& core_;
  std::uint64_t next_id_;
  std::map<ApiCallId, InFlight> in_flight_;
  slack::RateBudget budget_;
  // The peer's count of ownership takeovers after the previous batch.
  std::uint64_t takeovers_ = 0;
  std::map<OutageKey, Outage> outages_;
  int failures_in_a_row_ = 0;  // Failures of the transport or of the configured bot token.
  std::optional<crdt::Instant> yielded_at_;
  int unanswered_in_a_row_ = 0;
  crdt::Instant probe_at_ = crdt::Instant::min();
  std::optional<ApiCallId> probe_;  // The probe in flight.
  std::uint64_t sent_ = 0;
  std::uint64_t rate_limited_ = 0;
  std::uint64_t unanswered_ = 0;
  std::uint64_t refused_ = 0;
};

}  // namespace node
