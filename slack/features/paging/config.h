// The section `paging` of a peer's configuration file.
#pragma once

#include "slack/runtime/hooks/hooks.h"

namespace slack::paging {

[[nodiscard]] const ConfigSection* config_section();

}  // namespace slack::paging
