// Pushes through an ntfy server.
#pragma once

#include "slack/features/paging/providers/http.h"

namespace slack::paging {

[[nodiscard]] Provider ntfy_provider();

}  // namespace slack::paging
