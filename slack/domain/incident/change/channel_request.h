// Asks the notice feature to create a channel for an incident that was declared without one.
#pragma once

#include "slack/base/ids/slack_id.h"
#include "slack/domain/incident/change/draft.h"

namespace slack::incident {

// Names the channel after the draft's date and title. `tenant` is empty for an incident of the
// default workspace. REQUIRES that the incident's name is a placeholder.
void request_channel(Draft& draft, bool is_private, const Tenant& tenant = {});

// "inc-checkout-down-0301-3f2a". The ending makes it unique.
[[nodiscard]] std::string new_channel_name(const Settings& settings, const ChannelId& id,
                                           std::string_view title, crdt::WallTime time);
// Whether the name has that form.
[[nodiscard]] bool is_new_channel_name(const Settings& settings, std::string_view name);

}  // namespace slack::incident
