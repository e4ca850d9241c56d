// Decides which pages an answer such as `ack` means, if its channel has none that it applies to.
#pragma once

#include <optional>

#include "slack/workspace/chat/front/session.h"

namespace slack::chat {

// Returns nothing if the answer is meant for this channel's incident. REQUIRES is_answer().
[[nodiscard]] std::optional<Outcome> answer_own_pages(Session& session, const Command& command);

// Returns a question if the command answers an alert that has fired since the command was typed.
[[nodiscard]] std::optional<Outcome> refuse_late_answer(Session& session,
                                                        const PagerCommand& command);

}  // namespace slack::chat
