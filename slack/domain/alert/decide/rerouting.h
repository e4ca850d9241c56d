// A round is routed when it begins. A service's routes can have hours, so a later round of one
// alert may go to another policy.
#pragma once

#include <optional>

#include "slack/domain/alert/decide/chain.h"

namespace slack::alerts {

// If `need` begins a round, routes the alert by the present hour. After a round that has
// reached nobody, one begins as soon as the hours select a policy with people. Returns false if the
// alert's other policies are enough at this hour.
[[nodiscard]] bool route_by_hour(AlertCase& alert, const Chain& chain,
                                 std::optional<PageNeed>& need);

}  // namespace slack::alerts
