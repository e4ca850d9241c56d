// Runs the command in a mention of the app, or in a direct message to it.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "slack/chat/front/message_events.h"

namespace slack::chat {

inline constexpr std::string_view kWorkflowActor = "@slack-workflow";

// Whether Workflow Builder has sent the message. Other apps are ignored, so that two apps cannot
// answer each other for ever.
[[nodiscard]] bool is_from_workflow(const nlohmann::json& message);

[[nodiscard]] Outcome handle_mention(Session& session, const ChannelEvent& event, bool direct);

}  // namespace slack::chat
