// Selects and orders the firing alerts that concern one person.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "slack/features/paging/front/request.h"

namespace slack::paging {

enum class OwnAlerts {
  kPages,  // A page waits for the caller's answer.
  kTeams,  // The others that are their teams', nobody's or unattended. Without a team, all others.
};

// The most pressing comes first. Includes alerts that the caller may not see. They are valid until
// the request is answered.
[[nodiscard]] std::vector<const WatchedAlert*> own_alerts(const OnCallScope& call,
                                                          const alerts::Moment& moment,
                                                          OwnAlerts which);

}  // namespace slack::paging
