// A cluster whose nodes do background work, and the fake Slack that they call.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/check.h"
#include "slack/fake/web_api.h"
#include "tests/support/replica_cluster.h"

namespace tests {

struct Workspace {
  using Configure = decltype(ReplicaCluster::Options::configure);

  enum class Fault {
    kNone,
    kAnswerLost,   // The call takes effect, but its response is lost.
    kCallLost,     // The call has no effect and no response.
    kRateLimited,  // Status 429 with `retry_after`.
  };

  explicit Workspace(std::size_t nodes, std::uint64_t seed = 1, const Configure& configure = {})
      : cluster(nodes, seed, options(configure)) {
    cluster.settle();
    cluster.pass(std::chrono::seconds(5));
  }

  ReplicaCluster::Options options(const Configure& configure) {
    ReplicaCluster::Options options;
    options.configure = configure;
    options.slack = [this](std::size_t node,
                           const node::ApiCall& call) -> std::optional<node::ApiAnswer> {
      last_caller = node;
      if (intercept) {
        if (auto answer = intercept(node, call)) return answer;
      }
      interrupted = called.size() >= answered_max;
      if (!interrupted) return perform(call);
      if (arrives) static_cast<void>(perform(call));
      return {};
    };
    return options;
  }

  node::ApiAnswer perform(const node::ApiCall& call) {
    called.emplace_back(call.method);
    const Fault next = std::exchange(fault, Fault::kNone);
    if (next == Fault::kRateLimited) return {call.call, 429, retry_after};
    if (next == Fault::kCallLost) return {call.call};
    if (!refusal.empty() && (refused_channel.empty() ||
                             nlohmann::json::parse(call.body)["channel"] == refused_channel)) {
      return {call.call, 200, {}, slack::fake::refusal(refusal).dump()};
    }
    const auto reply =
        slack.perform(slack_time(), call.method, call.body, call.token, call.image, call.url);
    if (next == Fault::kAnswerLost) return {call.call};
    return {call.call, reply.status, reply.retry_after, reply.body};
  }

  crdt::WallTime slack_time() { return cluster.now().wall - slack_behind; }
  std::size_t count(std::string_view method) const { return std::ranges::count(called, method); }
  const std::vector<slack::fake::ChannelMessage>& board() const { return slack.messages("C1"); }

  // Changes the board as a delayed chat.update would.
  void apply_late_update(const std::string& blocks) {
    const nlohmann::json update{
        {"channel", "C1"}, {"ts", board().at(0).ts}, {"blocks", nlohmann::json::parse(blocks)}};
    static_cast<void>(slack.perform(slack_time(), "chat.update", update.dump()));
    CHECK(board()[0].blocks == blocks);
  }

  slack::fake::SlackWebApi slack{"xoxb-test", {.rate_limits = false}};
  std::vector<std::string> called;  // The methods of all calls, including those that failed.
  Fault fault = Fault::kNone;       // Applies to the next call only.
  std::chrono::seconds retry_after{10};
  std::string refusal;          // If not empty, the error code for every call.
  std::string refused_channel;  // If not empty, `refusal` applies only to this channel.
  decltype(ReplicaCluster::Options::slack) intercept;  // May answer a call in place of Slack.
  // How far the Web API's clock is behind the requests' timestamps.
  std::chrono::seconds slack_behind{0};
  std::size_t last_caller = 0;
  std::size_t answered_max = 1'000;  // Calls beyond this number are never answered.
  bool arrives = false;              // Whether Slack still applies an unanswered call.
  bool interrupted = false;          // Whether the last call went unanswered.
  ReplicaCluster cluster;
};

}  // namespace tests
