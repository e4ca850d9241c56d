// `/ir shifts` and `/ir away`.
#pragma once

#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/render/reply.h"
#include "slack/features/paging/front/request.h"

namespace slack::paging {

// Takes kShifts, kAway or kEndAway.
[[nodiscard]] Reply run_duty_command(const OnCallScope& call, const PagerCommand& command);

}  // namespace slack::paging
