// `web`: gives the sender a personal link that signs them in to the console.
#pragma once

#include "slack/runtime/feature/caller.h"
#include "slack/workspace/chat/front/session.h"

namespace slack::chat {

// Defers the request while it asks Slack whether the sender is a full member.
[[nodiscard]] Outcome offer_web_link(Session& session);

// Returns the sender as the API knows them. Returns nothing while Slack is being asked.
[[nodiscard]] std::optional<Caller> sender_as_caller(Session& session);

}  // namespace slack::chat
