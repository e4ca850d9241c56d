// Texts through any gateway that takes an HTTP request. See docs/guides/providers.md.
#pragma once

#include "slack/features/paging/providers/http.h"

namespace slack::paging {

[[nodiscard]] const ProviderSection* sms_gateway_section();

// These REQUIRE that section's settings.
[[nodiscard]] HttpCall gateway_request(const Outgoing& outgoing);
void send_by_gateway(FeatureContext& context, const Notification& notification,
                     OnSendResult on_result);

}  // namespace slack::paging
