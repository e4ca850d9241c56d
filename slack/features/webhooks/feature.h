// Outgoing webhooks. See docs/guides/webhooks.md.
//
// Each endpoint is a feature of its own, named "webhook:<name>". It has its own log cursor and
// owner, and only the peers that have the endpoint announce it and can own it. The feature
// "webhooks" runs on every peer, serves the listing and holds the counters.
#pragma once

#include <cstddef>
#include <vector>

#include "slack/features/webhooks/settings.h"
#include "slack/runtime/feature/feature.h"
#include "slack/runtime/work/outbox.h"

namespace slack::webhooks {

inline constexpr std::size_t kEndpointsMax = 16;
inline constexpr std::size_t kEndpointNameBytesMax = 24;  // A feature's name has at most 32.

// Later changes to the endpoints' settings take effect, but a change of names needs new features.
void add_features(Features& features, const std::vector<WebhookEndpoint>& endpoints,
                  const work::OutboxPolicy& policy = {});

}  // namespace slack::webhooks
