// Connects replicas in virtual time to a fake tracker.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "slack/fake/trackers/tracker.h"
#include "tests/support/replica_cluster.h"

namespace tests::tickets {

// For the constructor of a World or a Team.
inline std::function<void(slack::AppSettings&)> with_tracker(const std::string& kind = "gitea") {
  return [kind](slack::AppSettings& app) {
    app.of<slack::incident::TrackerSettings>() = slack::fake::IssueTracker(kind).settings();
    if (app.console_url.empty()) app.console_url = "https://console.test";
  };
}

class TrackerLink {
 public:
  explicit TrackerLink(ReplicaCluster& cluster, const std::string& kind = "gitea")
      : tracker(kind), cluster_(cluster) {}

  // Lets time pass, and answers the peers' requests to the tracker.
  void run(std::chrono::milliseconds time = std::chrono::seconds(3)) {
    const crdt::Instant until = cluster_.now().steady + time;
    const std::chrono::milliseconds step(time > std::chrono::seconds(10) ? 1'000 : 100);
    while (cluster_.now().steady < until) {
      cluster_.pass(step);
      answer_requests();
    }
  }

  void answer_requests() {
    while (seen_ < cluster_.effects().size()) {
      const std::size_t peer = cluster_.effects()[seen_].first;
      const std::vector<node::PostCall> posts = cluster_.effects()[seen_++].second.posts;
      for (const node::PostCall& call : posts) {
        if (call.request.url.starts_with(slack::fake::kTrackerUrl)) take(peer, call);
      }
      if (!posts.empty()) cluster_.pump();
    }
  }

  [[nodiscard]] slack::HttpResult serve(const slack::HttpCall& call) {
    return tracker.serve(call, cluster_.now().wall);
  }

  slack::fake::IssueTracker tracker;
  // If set, it replaces serve(). It returns nothing to leave a request unanswered.
  std::function<std::optional<slack::HttpResult>(std::size_t peer, const slack::HttpCall&)> answer;

 private:
  void take(std::size_t peer, const node::PostCall& call) {
    const auto result = answer ? answer(peer, call.request) : serve(call.request);
    if (result && cluster_.running(peer))
      static_cast<void>(cluster_.driver(peer).submit(node::PostAnswer{call.call, *result}));
  }

  ReplicaCluster& cluster_;
  std::size_t seen_ = 0;
};

}  // namespace tests::tickets
