// Compares what a webhook endpoint received with the events in a store.
//
// 1. Every stored event that the endpoint selects has been accepted at least once, even if one
//    node can never reach the endpoint.
// 2. Each event has one id, and each id has one event.
// 3. Without faults in the cluster, no request follows a successful answer for its id.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "simulation/cluster/machine.h"
#include "simulation/cluster/store_view.h"
#include "simulation/core/failure.h"
#include "simulation/plan/plan.h"

namespace simulation {

struct WebhookRules {
  bool nothing_lost = true;  // Otherwise an endpoint can have events that no store has.
  bool faultless = false;
};

[[nodiscard]] std::optional<Failure> check_webhook(const slack::WebhookEndpoint& endpoint,
                                                   const std::vector<WebhookRequest>& requests,
                                                   const StoreView& store, WebhookRules rules);

// Lets the healed cluster finish its retries, then checks all endpoints against `peer`.
[[nodiscard]] std::optional<Failure> audit_webhooks(const Plan& plan,
                                                    const WebhookReceiver& receiver, Machine& peer,
                                                    bool nothing_lost,
                                                    const std::function<void(Duration)>& pass);

}  // namespace simulation
