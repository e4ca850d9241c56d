// The signed request for a message. docs/reference/events.md describes it.
#pragma once

#include <string_view>

#include "slack/domain/incident/settings/settings.h"
#include "slack/features/webhooks/message.h"
#include "slack/features/webhooks/settings.h"
#include "slack/runtime/feature/http_call.h"
#include "slack/runtime/feature/settings.h"

namespace slack::webhooks {

// The incident's state at the time of an attempt.
struct Snapshot {
  const ChannelId& id;
  const crdt::Document& document;
  const Settings& settings;
  std::string_view console_url;
};

// The value of the webhook-id header.
[[nodiscard]] inline std::string id_text(const Message& message) {
  return "msg_" + to_string(message.id);
}

[[nodiscard]] HttpCall signed_request(const WebhookEndpoint& endpoint, const std::string& id,
                                      std::string body, crdt::WallTime now);
[[nodiscard]] HttpCall request_for(const WebhookEndpoint& endpoint, const Message& message,
                                   const Snapshot& snapshot, crdt::WallTime now);

}  // namespace slack::webhooks
