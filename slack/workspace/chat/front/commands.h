// Runs typed text, from a slash command, a mention or a button.
#pragma once

#include <string_view>

#include "slack/domain/incident/grammar/grammar.h"
#include "slack/workspace/chat/front/session.h"

namespace slack::chat {

// `quiet` leaves out the reply that only says a modal is opening.
[[nodiscard]] Outcome run_text(Session& session, std::string_view text, Source source,
                               bool quiet = false);

}  // namespace slack::chat
