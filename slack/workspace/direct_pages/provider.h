// The paging provider for direct messages in Slack.
#pragma once

#include <string_view>

#include "slack/domain/oncall/contacts/provider.h"

namespace slack::direct_pages {

inline constexpr std::string_view kAcknowledgeAction = "paging:ack";  // The button's action_id.

[[nodiscard]] oncall::Provider provider();

}  // namespace slack::direct_pages
