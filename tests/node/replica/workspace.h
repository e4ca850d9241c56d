// A cluster whose nodes do background work, and the fake Slack that they call.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "tests/support/replica_cluster.h"
#include "tests/support/scripted_slack.h"

namespace tests {

struct Workspace {
  using Configure = decltype(ReplicaCluster::Options::configure);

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
      slack.now = cluster.now().wall - slack_behind;
      interrupted = slack.called().size() >= answered_max;
      if (!interrupted) return slack.answer(call);
      if (arrives) static_cast<void>(slack.answer(call));
      return {};
    };
    return options;
  }

  std::vector<ScriptedMessage>& board() { return slack.in("C1"); }

  ScriptedSlack slack;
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
