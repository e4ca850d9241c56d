// Finds the crossings among the decisions of a schedule, the windows or a public incident.
#pragma once

#include <string>
#include <vector>

#include "slack/features/paging/crossings/crossing.h"

namespace slack::paging {

// `name` may be a former name of the schedule.
[[nodiscard]] std::vector<Crossing> crossed_shifts(FeatureContext& context, const std::string& name,
                                                   const Decisions& all);
// Also ends each window that was running when someone ended its service's maintenance elsewhere.
[[nodiscard]] std::vector<Crossing> settle_windows(FeatureContext& context, const Decisions& all);
[[nodiscard]] std::vector<Crossing> crossed_publications(FeatureContext& context,
                                                         const std::string& id,
                                                         const Decisions& all);

}  // namespace slack::paging
