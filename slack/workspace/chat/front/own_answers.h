// Gives an answer such as `ack` to its author's pages elsewhere, unless the channel's incident has
// paged them.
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
