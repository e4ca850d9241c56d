// Compares what a webhook endpoint received with the events in a store.
//
// 1. Every stored event that the endpoint selects has been accepted at least once, even if one
//    node can never reach the endpoint.
// 2. Each id has one event, and each event has one id. A follow-up has one for each incident.
//    A payload names the incident that remains after a merge, so merged incidents count together.
// 3. No request follows a successful answer for its id, unless the cluster had a fault or was
//    recovering from one at any time between the two.
//
// Excused, because an endpoint can have events that no store has:
// - Extra ids of an incident that lost the only copy of a change or of a timeline record.
// - Ids of events before the subscription's start, if the endpoint's document lost a change.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <vector>

#include "simulation/cluster/affected_documents.h"
#include "simulation/cluster/machine.h"
#include "simulation/cluster/store_view.h"
#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"
#include "simulation/plan/plan.h"
#include "slack/features/webhooks/settings.h"

namespace simulation {

struct WebhookRules {
  AffectedDocuments::Keys lost{};
  // The whole seconds of the run at which a fault was active or recent.
  std::set<Time> disturbed{};

  [[nodiscard]] bool is_disturbed(Time from, Time to) const {
    const auto first = disturbed.lower_bound(from - 1s);
    return first != disturbed.end() && *first <= to + 1s;
  }
};

[[nodiscard]] std::optional<Failure> check_webhook(const slack::WebhookEndpoint& endpoint,
                                                   const std::vector<WebhookRequest>& requests,
                                                   const StoreView& store,
                                                   const WebhookRules& rules, Coverage& coverage);

// Lets the healed cluster finish its retries, then checks all endpoints against `peer`.
[[nodiscard]] std::optional<Failure> audit_webhooks(const Plan& plan,
                                                    const WebhookReceiver& receiver, Machine& peer,
                                                    const WebhookRules& rules,
                                                    const std::function<void(Duration)>& pass,
                                                    Coverage& coverage);

}  // namespace simulation
