// What the collector and the sender of one endpoint share.
#pragma once

#include <utility>

#include "slack/incident/settings/store.h"
#include "slack/webhooks/ledger.h"
#include "slack/webhooks/message.h"
#include "slack/webhooks/settings.h"
#include "slack/webhooks/subscription_start.h"
#include "slack/work/outbox.h"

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
  SettingsCache settings{};
  Subscription subscription{};
  SubscriptionStart start{};

  [[nodiscard]] crdt::Instant now() const { return context.now().steady; }
  [[nodiscard]] auto age_of(crdt::WallTime time) const { return context.slack_time() - time; }
};

}  // namespace slack::webhooks
