// Decides which pages an answer such as `ack` means, if its channel has none that it applies to.
#pragma once

#include <optional>

#include "slack/workspace/chat/front/session.h"

namespace slack::chat {

// Returns nothing if the answer is meant for this channel's incident. REQUIRES is_answer().
[[nodiscard]] std::optional<Outcome> answer_own_pages(Session& session, const Command& command);

}  // namespace slack::chat
