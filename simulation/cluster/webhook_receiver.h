// The simulated webhook endpoints. While the plan lasts they fail, ask for pauses and lose answers.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "node/core/effects.h"
#include "simulation/core/dice.h"
#include "simulation/core/scheduler.h"
#include "simulation/plan/options.h"

namespace simulation {

struct WebhookRequest {
  std::string url;
  std::string id;
  std::string body;
  bool accepted = false;  // The endpoint processed it.
  bool answered = false;  // An answer left for the sender.
};

class WebhookReceiver {
 public:
  WebhookReceiver(const Options& options, Scheduler& scheduler)
      : scheduler_(scheduler), faults_until_(options.length), dice_(options.seed, "webhooks") {}

  void post(node::PostCall call, std::function<void(node::PostAnswer)> on_answer);

  [[nodiscard]] const std::vector<WebhookRequest>& requests() const { return requests_; }

 private:
  Scheduler& scheduler_;
  Time faults_until_;
  Time down_until_{};
  Dice dice_;
  std::vector<WebhookRequest> requests_;
};

}  // namespace simulation
