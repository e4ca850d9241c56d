// The simulated webhook endpoints. While the plan lasts they fail, ask for pauses and lose answers.
//
// In half of the seeds, one node can never reach an endpoint, also after the plan has ended.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "node/core/effects.h"
#include "simulation/core/random_stream.h"
#include "simulation/core/scheduler.h"
#include "simulation/plan/options.h"

namespace simulation {

struct WebhookRequest {
  std::string url;
  std::string id;
  std::string body;
  bool accepted = false;  // The endpoint processed it.
  bool answered = false;  // An answer left for the sender.
  Time at{};
};

class WebhookReceiver {
 public:
  WebhookReceiver(const Options& options, Scheduler& scheduler)
      : scheduler_(scheduler),
        seed_(options.seed),
        nodes_(options.nodes),
        faults_until_(options.length),
        random_(options.seed, "webhooks") {}

  void post(std::size_t sender, node::PostCall call,
            std::function<void(node::PostAnswer)> on_answer);

  [[nodiscard]] const std::vector<WebhookRequest>& requests() const { return requests_; }

 private:
  // Returns how long the sender's request takes to fail, if it cannot reach the endpoint.
  [[nodiscard]] std::optional<Duration> blocked_for(std::size_t sender,
                                                    const slack::HttpCall& call) const;

  Scheduler& scheduler_;
  std::uint64_t seed_;
  std::uint64_t nodes_;
  Time faults_until_;
  Time down_until_{};
  RandomStream random_;
  std::vector<WebhookRequest> requests_;
};

}  // namespace simulation
