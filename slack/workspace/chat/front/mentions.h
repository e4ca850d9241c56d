// Runs the command in a mention of the app, or in a direct message to it.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "slack/domain/incident/grammar/grammar.h"
#include "slack/workspace/chat/front/message_events.h"

namespace slack::chat {

inline constexpr std::string_view kWorkflowActor = "@slack-workflow";

// Whether Workflow Builder has sent the message. Other apps are ignored, so that two apps cannot
// answer each other for ever.
[[nodiscard]] bool is_from_workflow(const nlohmann::json& message);

// Returns nothing if the message is not addressed to the app. The result is a view into `event`.
[[nodiscard]] std::optional<std::string_view> command_text_in(const ChannelEvent& event);
[[nodiscard]] Source source_of(const ChannelEvent& event);

[[nodiscard]] Outcome handle_mention(Session& session, const ChannelEvent& event);

}  // namespace slack::chat
