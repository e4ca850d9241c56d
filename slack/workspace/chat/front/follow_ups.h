// Lists the open tasks of a channel's resolved incidents.
#pragma once

#include "slack/workspace/chat/front/session.h"

namespace slack::chat {

[[nodiscard]] Outcome list_follow_ups(Session& session);

}  // namespace slack::chat
