// What the collector and the sender of one endpoint share.
#pragma once

#include <utility>

#include "slack/features/webhooks/ledger.h"
#include "slack/features/webhooks/message.h"
#include "slack/features/webhooks/settings.h"
#include "slack/features/webhooks/subscription_start.h"
#include "slack/runtime/work/outbox.h"

namespace slack::webhooks {

struct Pipeline {
  Pipeline(FeatureContext& feature_context, work::Destination destination,
           const work::OutboxPolicy& outbox_policy)
      : context(feature_context),
        policy(outbox_policy),
        outbox(context, std::move(destination), policy) {}

  FeatureContext& context;
  work::OutboxPolicy policy;
  work::Outbox outbox;
  WebhookEndpoint endpoint{};
  Subscription subscription{};
  SubscriptionStart start{};

  [[nodiscard]] crdt::Instant now() const { return context.now().steady; }
  [[nodiscard]] auto age_of(crdt::WallTime time) const { return context.slack_time() - time; }
};

}  // namespace slack::webhooks
