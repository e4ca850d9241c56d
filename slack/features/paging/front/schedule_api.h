// The API for schedules, overrides and policies. See docs/openapi.yaml.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "slack/features/paging/front/request.h"

namespace slack::paging {

[[nodiscard]] nlohmann::json first_or_null(const People& people);
[[nodiscard]] nlohmann::json shift_json(const Shift& shift);

inline constexpr std::chrono::days kCalendarSpanMax{100};

// Reads a parameter of the query. The error names it.
[[nodiscard]] crdt::Result<crdt::WallTime> time_in_query(const OnCallRequest& call,
                                                         const std::string& name,
                                                         crdt::WallTime fallback);
// Reads "from" and "to". By default, the range begins now and has this length.
[[nodiscard]] crdt::Result<Interval> range_in_query(const OnCallRequest& call,
                                                    std::chrono::days length);

// Returns the first part of the path, and the response if there is no such schedule.
[[nodiscard]] std::string schedule_name_in(const OnCallRequest& call);
[[nodiscard]] RouteResponse missing_schedule(const OnCallRequest& call);

inline constexpr std::string_view kRepairingSchedule =
    "this peer is repairing the schedule; try another peer";
inline constexpr std::string_view kOnCallWarningsPath = "/api/v1/on-call/warnings";

[[nodiscard]] RouteResponse get_schedules(const OnCallRequest& call);
[[nodiscard]] RouteResponse get_schedule(const OnCallRequest& call);

// These three take a value that is being edited, and store nothing.
[[nodiscard]] RouteResponse preview_override(const OnCallRequest& call);
[[nodiscard]] RouteResponse preview_schedule(const OnCallRequest& call);
[[nodiscard]] RouteResponse preview_policy(const OnCallRequest& call);
[[nodiscard]] RouteResponse get_policy_on_call(const OnCallRequest& call);

[[nodiscard]] RouteResponse get_on_call(const OnCallRequest& call);
[[nodiscard]] RouteResponse post_override(const OnCallRequest& call);
[[nodiscard]] RouteResponse delete_override(const OnCallRequest& call);
[[nodiscard]] RouteResponse get_policies(const OnCallRequest& call);
void get_warnings(const OnCallRequest& call, const Respond& respond);

}  // namespace slack::paging
