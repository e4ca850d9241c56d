// What paging adds to `muster apply`, the configuration file and `muster doctor`.
#pragma once

#include "slack/runtime/hooks/hooks.h"

namespace slack::paging {

[[nodiscard]] Hooks paging_hooks();

}  // namespace slack::paging
