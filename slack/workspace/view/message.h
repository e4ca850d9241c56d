// Shows a Reply as a Slack message.
#pragma once

#include <string>

#include "slack/domain/incident/render/reply.h"
#include "slack/workspace/outbound/blocks.h"

namespace slack::incident {

[[nodiscard]] Message to_message(Reply reply);

// Makes the buttons act on this incident even after another has followed it in its channel. A
// message that is shown outside that channel also needs `channel`.
void bind_buttons(Message& message, const ChannelId& incident, const std::string& channel = {});

}  // namespace slack::incident
