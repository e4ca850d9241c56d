// Finds alert rules that cannot work as intended, when they are stored and in `muster doctor`.
#pragma once

#include "slack/runtime/hooks/hooks.h"

namespace slack::alerts {

[[nodiscard]] Hooks alert_hooks();

}  // namespace slack::alerts
