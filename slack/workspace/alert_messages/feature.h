// Shows the alerts of a service in its channel. See docs/design/boards.md.
#pragma once

#include "slack/workspace/alert_messages/buttons.h"

namespace slack::alert_messages {

// One feature keeps the messages current, and another takes the presses of their buttons.
void add_features(Features& features, ListIncidents open_incidents,
                  std::shared_ptr<alerts::PageDirectory> pages);

}  // namespace slack::alert_messages
