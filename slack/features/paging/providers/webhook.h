// Posts each page to the operator's own service, signed as Standard Webhooks defines.
#pragma once

#include "slack/features/paging/providers/http.h"

namespace slack::paging {

[[nodiscard]] Provider webhook_provider();

}  // namespace slack::paging
