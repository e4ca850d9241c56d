// The "webhooks" section of the configuration file, and the findings of `muster doctor`.
#pragma once

#include "slack/runtime/hooks/hooks.h"

namespace slack::webhooks {

[[nodiscard]] Hooks webhook_hooks();

}  // namespace slack::webhooks
