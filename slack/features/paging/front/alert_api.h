// Lists alerts, and runs commands on one. See docs/reference/http-api.md.
#pragma once

#include "slack/features/paging/front/request.h"
#include "slack/runtime/work/long_replies.h"

namespace slack::paging {

inline constexpr std::string_view kAlertListPath = "/api/v1/alerts";
inline constexpr std::string_view kAlertPath = "/api/v1/alerts/{}";
inline constexpr std::string_view kAlertCommandsPath = "/api/v1/alerts/{}/commands";

// The result does not refer to the request.
[[nodiscard]] work::ReplyInParts serve_alerts(const OnCallRequest& call);

}  // namespace slack::paging
