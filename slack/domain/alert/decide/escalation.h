// Decides which page a chain needs now. These are rules 1 and 6 of docs/reference/alert-life.md.
// docs/design/paging.md has a table of the cases.
#pragma once

#include "slack/domain/alert/decide/chain.h"

namespace slack::alerts {

// Adds the alert's attention, and the pages to keep and to start.
void escalate(AlertCase& alert, const Chain& chain);

}  // namespace slack::alerts
