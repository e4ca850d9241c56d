// The paging provider for direct messages in Slack.
#pragma once

#include <string_view>

#include "slack/domain/oncall/contacts/provider.h"
#include "slack/workspace/feature/samples.h"

namespace slack::direct_pages {

inline constexpr std::string_view kAcknowledgeAction = "paging:ack";  // The button's action_id.

[[nodiscard]] oncall::Provider provider();
[[nodiscard]] SlackSample sample_of_page();

}  // namespace slack::direct_pages
