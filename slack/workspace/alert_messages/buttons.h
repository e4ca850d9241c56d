// Takes presses of the buttons of an alert's message, from the full members of the workspace.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "slack/domain/alert/own_pages.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/workspace/feature/slack_feature.h"

namespace slack::alert_messages {

using ListIncidents = std::function<std::vector<incident::ChannelId>()>;

[[nodiscard]] std::unique_ptr<Feature> make_button_feature(
    ListIncidents open_incidents, std::shared_ptr<alerts::PageDirectory> pages);

}  // namespace slack::alert_messages
