// Webhook endpoints for replicas in virtual time.
#pragma once

#include <functional>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "slack/features/webhooks/settings.h"
#include "tests/support/replica_cluster.h"

namespace tests::webhooks {

inline slack::WebhookEndpoint endpoint_named(const std::string& name,
                                             std::vector<std::string> events = {},
                                             bool include_private = true) {
  return {name,
          "https://" + name + ".test/hidden-path",
          {std::string(32, 'k')},
          std::move(events),
          include_private};
}

struct Received {
  std::size_t peer = 0;
  crdt::Instant time;
  std::string endpoint;
  std::string id;
  nlohmann::json body;
  bool accepted = false;

  // The type, and the text of its task if it has one.
  [[nodiscard]] std::string summary() const {
    const nlohmann::json& task = body["data"]["task"];
    const std::string type = body["type"];
    return task.is_null() ? type : type + ' ' + task["text"].get<std::string>();
  }
};

class Receiver {
 public:
  explicit Receiver(ReplicaCluster& cluster) : cluster_(cluster) {}

  // Lets time pass, and answers the requests of all peers.
  void run(std::chrono::milliseconds time) {
    const crdt::Instant until = cluster_.now().steady + time;
    do {
      cluster_.pass(std::chrono::milliseconds(50));
      while (seen_ < cluster_.effects().size()) {
        const std::size_t peer = cluster_.effects()[seen_].first;
        const std::vector<node::PostCall> posts = cluster_.effects()[seen_++].second.posts;
        for (const node::PostCall& call : posts) take(peer, call);
        if (!posts.empty()) cluster_.pump();
      }
    } while (cluster_.now().steady < until);
  }

  [[nodiscard]] std::vector<std::string> accepted(const std::string& endpoint = "hook") const {
    std::vector<std::string> summaries;
    for (const Received& one : requests) {
      if (one.accepted && one.endpoint == endpoint) summaries.push_back(one.summary());
    }
    return summaries;
  }

  [[nodiscard]] nlohmann::json listing(std::size_t peer) {
    const auto reply = cluster_.ask(peer, ReplicaCluster::get("/api/v1/webhooks"));
    return nlohmann::json::parse(reply.body)["webhooks"];
  }

  // Returns nothing to leave a request unanswered.
  std::function<std::optional<slack::HttpResult>(const Received&)> answer;
  std::vector<Received> requests;

 private:
  void take(std::size_t peer, const node::PostCall& call) {
    const std::string host = call.request.url.substr(std::string("https://").size());
    Received one{peer, cluster_.now().steady, host.substr(0, host.find('.')),
                 call.request.headers.at(0).second, nlohmann::json::parse(call.request.body)};
    const auto result = answer ? answer(one) : slack::HttpResult{204};
    one.accepted = result && result->status / 100 == 2;
    requests.push_back(std::move(one));
    if (result && cluster_.running(peer)) {
      static_cast<void>(cluster_.driver(peer).submit(node::PostAnswer{call.call, *result}));
    }
  }

  ReplicaCluster& cluster_;
  std::size_t seen_ = 0;
};

}  // namespace tests::webhooks
