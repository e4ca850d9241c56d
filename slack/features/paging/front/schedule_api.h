// The API for schedules, overrides and policies. See docs/openapi.yaml.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "slack/features/paging/front/request.h"

namespace slack::paging {

[[nodiscard]] nlohmann::json string_or_null(const std::string& text);

inline constexpr std::string_view kOnCallWarningsPath = "/api/v1/on-call/warnings";

[[nodiscard]] RouteResponse get_schedules(const OnCallRequest& call);
[[nodiscard]] RouteResponse get_schedule(const OnCallRequest& call);
[[nodiscard]] RouteResponse get_own_shifts(const OnCallRequest& call);
// These two take a value that is being edited, and store nothing.
[[nodiscard]] RouteResponse preview_schedule(const OnCallRequest& call);
[[nodiscard]] RouteResponse preview_policy(const OnCallRequest& call);

[[nodiscard]] RouteResponse get_on_call(const OnCallRequest& call);
[[nodiscard]] RouteResponse post_override(const OnCallRequest& call);
[[nodiscard]] RouteResponse delete_override(const OnCallRequest& call);
[[nodiscard]] RouteResponse get_policies(const OnCallRequest& call);
[[nodiscard]] RouteResponse get_warnings(const OnCallRequest& call);

}  // namespace slack::paging
