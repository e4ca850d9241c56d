// `at` and `stats`. Both defer the request while they ask Slack about its sender.
#pragma once

#include "slack/domain/incident/grammar/command.h"
#include "slack/workspace/chat/front/session.h"

namespace slack::chat {

[[nodiscard]] Outcome show_past(Session& session, const ShowPast& show);
[[nodiscard]] Outcome show_stats(Session& session, const ShowStats& show);

}  // namespace slack::chat
