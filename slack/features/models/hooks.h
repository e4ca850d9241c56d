// The shared keys that define read models.
#pragma once

#include "slack/runtime/hooks/hooks.h"

namespace slack::models {

[[nodiscard]] Hooks model_hooks();

}  // namespace slack::models
