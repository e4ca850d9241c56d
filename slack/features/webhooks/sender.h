// Adapts a webhook message to the outbox, which decides when and on which peer to send it.
#pragma once

#include <cstdint>

#include "slack/features/webhooks/pipeline.h"

namespace slack::webhooks {

// `row` is the log row that reported the message.
void queue_message(Pipeline& pipeline, Message message, std::uint64_t row);

}  // namespace slack::webhooks
