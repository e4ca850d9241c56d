// Reads what release 0.1.0 recorded about a request: only the command as it was typed.
#pragma once

#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/timeline.h"

namespace slack::incident {

// Returns the events that the command asked for, at least one. They have no old values, and they
// name a task by its label unless they add it.
[[nodiscard]] Activity derive_activity(const Entry& entry);

}  // namespace slack::incident
