// Takes presses of the buttons of an alert's message, from the full members of the workspace.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/workspace/feature/slack_feature.h"

namespace slack::alert_messages {

using ListIncidents = std::function<std::vector<incident::ChannelId>()>;

[[nodiscard]] std::unique_ptr<Feature> make_button_feature(ListIncidents open_incidents);

}  // namespace slack::alert_messages
