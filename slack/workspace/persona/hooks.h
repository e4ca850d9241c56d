// The personas' section of the configuration file, their shared key and their health check.
#pragma once

#include "slack/runtime/hooks/hooks.h"

namespace slack::persona {

[[nodiscard]] Hooks persona_hooks();

}  // namespace slack::persona
