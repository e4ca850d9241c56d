// Triggers an event in a PagerDuty service. An address is the service's name in the configuration.
#pragma once

#include "slack/features/paging/providers/http.h"

namespace slack::paging {

[[nodiscard]] Provider pagerduty_provider();

}  // namespace slack::paging
