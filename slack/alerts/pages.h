// Pages the policies that alerts ask for.
//
// Alerts join a page of their policy that is still escalating. Once it has been acknowledged or has
// ended, the next alert starts another. A page stops when all of its alerts have ended.
#pragma once

#include <string>

#include "slack/alerts/group.h"
#include "slack/incident/change/draft.h"

namespace slack::alerts {

// For a firing that has just been put on the timeline. `text` is markup.
void page_for_firing(Draft& draft, const std::string& policy, const FiringId& id,
                     const std::string& text);
// For firings that the timeline has no room for. Their repeats and ends cannot be recognized, so
// they start only the incident's first page of a policy, and keep a page from stopping.
void page_for_unlisted(Draft& draft, const std::string& policy, const std::string& text);

void end_firing_in_pages(crdt::Edit& edit, const FiringId& id);

}  // namespace slack::alerts
