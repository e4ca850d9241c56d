// The steps that send an alert through the public address, page the person and wait for them.
//
// The alert takes the same way as a monitor's up to the peer, but is not stored and passes no rule.
// It therefore cannot page anyone else, open an incident or count in a statistic.
#pragma once

#include <memory>
#include <string_view>

#include "slack/domain/alert/own_pages.h"
#include "slack/runtime/feature/route.h"
#include "slack/workspace/selftest/step.h"

namespace slack::selftest {

inline constexpr std::string_view kTestAlertPath = "/api/v1/alerts/selftest/{}";
inline constexpr std::string_view kTestLinkPath = "/paging/selftest/{}";

inline constexpr const char* kTestPageStep = "test page";
// The peer that pages adds a result with this prefix for each of the person's contacts.
inline constexpr std::string_view kContactStepPrefix = "page by ";

[[nodiscard]] Section page_steps(const std::shared_ptr<alerts::PageDirectory>& pages);

[[nodiscard]] RouteResponse receive_test_alert(FeatureContext& context,
                                               const alerts::PageDirectory& pages,
                                               const RouteRequest& request);
[[nodiscard]] RouteResponse serve_test_link(FeatureContext& context, const RouteRequest& request);

}  // namespace slack::selftest
