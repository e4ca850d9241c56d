// A round is routed when it begins. A service's routes can have hours, so a later round of one
// alert may go to another policy.
#pragma once

#include "slack/domain/alert/decide/decision.h"

namespace slack::alerts {

// Like decide(), but a round that begins goes to the policy of the present hour. After a round that
// has reached nobody, one begins as soon as the hours select a policy with people.
[[nodiscard]] Ruling routed_now(const Position& position, const ChainPart& part, AlertCase& alert);

}  // namespace slack::alerts
