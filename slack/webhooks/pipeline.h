// What the collector and the sender of one endpoint share.
#pragma once

#include <chrono>
#include <cstddef>

#include "slack/webhooks/ledger.h"
#include "slack/webhooks/outbox.h"

namespace slack::webhooks {

struct Limits {
  std::size_t waiting = 10'000;  // Messages in memory, per endpoint.
  // From the time of the event. It covers a receiver that is down for a weekend.
  std::chrono::seconds give_up_after = std::chrono::hours(72);
};

struct Pipeline {
  FeatureContext& context;
  Limits limits;
  WebhookEndpoint endpoint;
  Ledger ledger;
  Outbox outbox{limits.waiting};
  Subscription subscription{};

  [[nodiscard]] crdt::Instant now() const { return context.now().steady; }
  [[nodiscard]] auto age_of(crdt::WallTime time) const { return context.slack_time() - time; }
};

}  // namespace slack::webhooks
