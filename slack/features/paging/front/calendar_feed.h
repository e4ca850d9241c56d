// Shifts as an iCalendar feed (RFC 5545), at an address that has a person's secret in it.
#pragma once

#include <string>
#include <string_view>

#include "slack/features/paging/front/request.h"

namespace slack::paging {

inline constexpr std::string_view kCalendarFeedPath = "/paging/calendar.ics";

// Returns the person's address, which is created if there is none.
[[nodiscard]] RouteResponse post_calendar_address(const OnCallRequest& call);
[[nodiscard]] RouteResponse delete_calendar_address(const OnCallRequest& call);
// The person's own shifts, or with `schedule`, everyone's in that schedule.
[[nodiscard]] RouteResponse get_calendar_feed(const OnCallRequest& call);

// Escapes plain text, folds the line and ends it.
[[nodiscard]] std::string calendar_line(std::string_view name, std::string_view text);

}  // namespace slack::paging
