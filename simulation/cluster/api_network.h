// The network between the nodes and the fake Slack, and its faults.
//
// 1. Each call is answered once. The status is 0 if no response came in time, as in
//    node/net/slack_client.h.
// 2. A call that has left its node proceeds even if the node crashes.
// 3. Slack executes a call within kDoneWithin or never. That can be after the call has timed out.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "node/core/effects.h"
#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"
#include "simulation/core/node_clock.h"
#include "simulation/core/random_stream.h"
#include "simulation/core/scheduler.h"
#include "simulation/plan/plan.h"
#include "slack/fake/bucket.h"
#include "slack/fake/web_api.h"

namespace simulation {

// The faults that currently affect one node's calls.
struct SlackConditions {
  std::uint64_t limited_percent = 0;  // Answered with 429.
  std::uint64_t failed_percent = 0;   // Answered with 503. Some of these are executed anyway.
  std::uint64_t lost_percent = 0;     // Not answered. Half of these are executed.
  bool down = false;                  // No call reaches Slack.
  std::uint64_t error_percent = 0;    // Refused with an error code, and not executed.
  bool refuses_connections = false;   // While Slack is down, no call waits for its timeout.
};

// A call that Slack has executed.
struct ExecutedCall {
  NodeIndex from = 0;
  std::uint64_t epoch = 0;
  Time sent{};
  node::ApiCall call;
  std::string response{};
  std::optional<Time> answered{};  // When the response reaches the node. Absent if it is lost.
};

class ApiNetwork {
 public:
  static constexpr const char* kToken = "xoxb-simulation";
  static constexpr Duration kTimeout = 10s;     // The same as in node/net/slack_client.h.
  static constexpr Duration kDoneWithin = 25s;  // Below slack::chat::kCallEnds.

  using OnAnswer = std::function<void(node::ApiAnswer answer)>;

  ApiNetwork(const Options& options, Scheduler& scheduler, Coverage& coverage);

  // `epoch` identifies the caller's memory: a node need not remember a 429 from an earlier epoch.
  // `commit_wait` is how long the call waited for its commit. A 429 in that time cannot stop it.
  void call(NodeIndex from, std::uint64_t epoch, node::ApiCall call, OnAnswer on_answer,
            Duration commit_wait = {});
  // Downloads and converts a picture. Downloads suffer the same faults as calls.
  void fetch(NodeIndex from, node::PictureCall call,
             std::function<void(node::PictureAnswer)> on_answer);
  // Reads or writes a bucket, with the same faults as calls. A write that times out can land late.
  void call_s3(NodeIndex from, const node::PostCall& call,
               std::function<void(node::PostAnswer)> on_answer);
  void observe(std::function<void(const ExecutedCall&)> observer) {
    observers_.push_back(std::move(observer));
  }
  // The observer sees each call as it leaves its node, and whether a fault will refuse it.
  using OnSending = std::function<void(NodeIndex from, const node::ApiCall&, bool refused)>;
  void observe_sending(OnSending observer) { on_sending_ = std::move(observer); }

  [[nodiscard]] slack::fake::SlackWebApi& slack() { return slack_; }
  [[nodiscard]] slack::fake::Bucket& bucket() { return bucket_; }
  [[nodiscard]] slack::fake::Bucket& status_bucket() { return status_bucket_; }
  [[nodiscard]] SlackConditions& conditions(NodeIndex node) { return conditions_[node]; }
  void reset_conditions();
  void set_latency(Duration min, Duration mean) {
    latency_min_ = min;
    latency_mean_ = mean;
  }
  // Slack's wall time at the start of the run.
  [[nodiscard]] crdt::WallTime begins() const { return begins_; }
  void set_begins(crdt::WallTime time) { begins_ = time; }

  [[nodiscard]] std::uint64_t calls() const { return calls_; }
  // Those calls that look up a channel. Peers keep doing that for every incident.
  [[nodiscard]] std::uint64_t lookups() const { return lookups_; }
  // Describes the first call that a node made before its Retry-After had passed, or returns "".
  [[nodiscard]] const std::string& early_call() const { return early_call_; }
  // Fails `verdict` after an early call, or if Slack rate-limited too many calls for a run of
  // `length`.
  void check_rate_limits(Duration length, Verdict& verdict) const;

 private:
  enum class Outcome {
    kReached,
    kLimited,
    kFailed,
    kFailedDone,
    kLost,
    kLostDone,
    kRefused,
    kError
  };

  [[nodiscard]] Outcome draw_outcome(NodeIndex from);
  void arrive(ExecutedCall sent, Outcome outcome, Duration back, const OnAnswer& on_answer);
  // A node, its epoch, and what Slack limits: a method, or the messages in a channel.
  using RateLimitKey = std::tuple<NodeIndex, std::uint64_t, std::string>;
  [[nodiscard]] static std::string rate_limit_scope(const node::ApiCall& call);
  [[nodiscard]] slack::fake::WebReply perform(ExecutedCall& sent);

  Scheduler& scheduler_;
  Coverage& coverage_;
  crdt::WallTime begins_ = kRunBegins;
  Duration latency_min_ = 20ms;   // One way, over the Internet.
  Duration latency_mean_ = 60ms;  // Added to the minimum. Includes Slack's processing time.
  slack::fake::SlackWebApi slack_{kToken};
  slack::fake::Bucket bucket_;
  slack::fake::Bucket status_bucket_{.name = "status", .page_size = 40};
  std::vector<SlackConditions> conditions_;
  std::vector<RandomStream> random_;
  std::vector<std::function<void(const ExecutedCall&)>> observers_;
  OnSending on_sending_;
  std::uint64_t calls_ = 0;
  std::uint64_t lookups_ = 0;
  // Calls that Slack refused because they came too often, by method.
  std::map<std::string, std::uint64_t> rate_limited_;
  struct Backoff {
    Time from{};
    Time until{};
    bool checked = false;  // A later call was compared with it.
  };
  std::map<RateLimitKey, Backoff> backoffs_;
  std::string early_call_;
};

}  // namespace simulation
