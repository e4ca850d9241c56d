// Texts through any gateway that takes an HTTP request. See docs/guides/providers.md.
#pragma once

#include "slack/features/paging/providers/http.h"

namespace slack::paging {

[[nodiscard]] const ConfigSection* sms_gateway_section();

// REQUIRES that section's settings.
void send_by_gateway(FeatureContext& context, const Notification& notification,
                     OnSendResult on_result);

}  // namespace slack::paging
