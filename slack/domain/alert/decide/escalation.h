// Decides which pages one policy of an unanswered alert needs: its rounds, and the fallback.
#pragma once

#include "slack/domain/alert/decide/chain.h"

namespace slack::alerts {

// Adds the alert's attention, and the pages to keep and to start.
void escalate(AlertCase& alert, const Chain& chain);

}  // namespace slack::alerts
