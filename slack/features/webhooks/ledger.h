// The document "webhook/<name>", which holds what all peers know about one endpoint.
//
// It has the paths of work::Ledger, and "since/<type>": when the endpoint first selected the type.
// The earliest sibling counts.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "slack/features/webhooks/settings.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/documents.h"

namespace slack::webhooks {

[[nodiscard]] inline std::string ledger_key(std::string_view name) {
  return documents::kWebhook.key(name);
}

// The rest of a URL can be a secret.
[[nodiscard]] std::string host_of(const WebhookEndpoint& endpoint);
// Returns the endpoint's patterns, separated by commas.
[[nodiscard]] std::string filter_of(const WebhookEndpoint& endpoint);

// The time from which each selected type is sent.
using Subscription = std::map<std::string_view, crdt::WallTime>;

// Starts the types that are new to the endpoint now. Returns nothing if the store failed.
[[nodiscard]] std::optional<Subscription> subscribe(FeatureContext& context,
                                                    const WebhookEndpoint& endpoint);

}  // namespace slack::webhooks
