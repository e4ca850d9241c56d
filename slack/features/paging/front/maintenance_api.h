// Lists, adds and ends maintenance windows. All functions REQUIRE admit_member().
#pragma once

#include "slack/domain/oncall/maintenance.h"
#include "slack/features/paging/front/request.h"

namespace slack::paging {

// Returns the windows that have not ended.
[[nodiscard]] OrDenial<std::vector<Window>> open_windows(const OnCallScope& call);
// Starts a window now, or returns the one that `key` has started. REQUIRES a positive duration.
[[nodiscard]] OrDenial<Window> hold_service(const OnCallScope& call, const std::string& service,
                                            std::chrono::minutes duration, std::string_view key);
// Returns the alerts of these pages for which a window is offered: those that are back, and that
// anyone may see.
[[nodiscard]] std::vector<alerts::AlertRecord> returned_alerts(FeatureContext& context,
                                                               const std::vector<PageRef>& pages);
// Starts a window of kReturnedAlertHold for each of them. Returns plain text for the caller.
[[nodiscard]] std::string hold_returned_alerts(const OnCallScope& call,
                                               const std::vector<PageRef>& pages);
[[nodiscard]] OrDenial<void> close_window(const OnCallScope& call, std::string_view id);
// Has the service's windows that run now on other peers end when they arrive here.
// Returns false if there is no such service, or the caller may not do that.
bool close_unseen_windows(const OnCallScope& call, const std::string& service,
                          std::string_view key);

[[nodiscard]] RouteResponse get_maintenance(const OnCallRequest& call);
[[nodiscard]] RouteResponse post_maintenance(const OnCallRequest& call);
[[nodiscard]] RouteResponse preview_maintenance(const OnCallRequest& call);
[[nodiscard]] RouteResponse delete_maintenance(const OnCallRequest& call);

}  // namespace slack::paging
