// A round is routed when it begins. A service's routes can have hours, so a later round of one
// alert may go to another policy.
#pragma once

#include "slack/domain/alert/decide/decision.h"

namespace slack::alerts {

// Takes what decide() has made of the position, and changes it if it begins such a round.
[[nodiscard]] Ruling routed_now(Ruling ruling, const Position& position, const AlertCase& alert);

}  // namespace slack::alerts
