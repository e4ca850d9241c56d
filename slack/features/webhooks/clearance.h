// Decides whether a message may leave the cluster now. In doubt, it does not.
#pragma once

#include "slack/features/webhooks/pipeline.h"

namespace slack::webhooks {

struct Clearance {
  enum class Verdict {
    kSend,
    kWait,      // For the incident's document, or for Slack to say whether the channel is private.
    kStuck,     // Like kWait, but it has taken so long that operators should know.
    kWithhold,  // The endpoint never gets this message.
  };

  Verdict verdict = Verdict::kWait;
  // With kSend: the incident that now has the message's data, and its document.
  ChannelId incident{};
  crdt::DocumentHandle document{};
};

[[nodiscard]] Clearance clear(Pipeline& pipeline, const Message& message, crdt::Instant queued_at);

}  // namespace slack::webhooks
