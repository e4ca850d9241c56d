// The "personas" section of the configuration file.
#pragma once

#include "slack/hooks/hooks.h"

namespace slack::persona {

[[nodiscard]] Hooks persona_hooks();

}  // namespace slack::persona
