// Pushes through Pushover, which repeats a page until it is acknowledged.
#pragma once

#include "slack/features/paging/providers/http.h"

namespace slack::paging {

[[nodiscard]] Provider pushover_provider();

}  // namespace slack::paging
