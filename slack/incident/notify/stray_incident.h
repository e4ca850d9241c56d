// Links an incident that a peer began in a channel before it had received the channel's link.
#pragma once

#include <string>

#include "slack/feature/context.h"

namespace slack::incident {

// Adds the incidents that are named after the channel to its links, which leads to their merge.
// Does nothing if the channel has no links. Invalidates document pointers.
void link_stray_incidents(FeatureContext& context, const std::string& channel);

}  // namespace slack::incident
