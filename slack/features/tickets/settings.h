// The section "tracker" of a peer's configuration, and of the cluster's settings.
#pragma once

#include "slack/runtime/hooks/hooks.h"

namespace slack::tickets {

[[nodiscard]] const ConfigSection* tracker_config_section();

}  // namespace slack::tickets
