// Draws the plans of `muster-sim --all-features`, in which seeds take turns through the workloads.
#pragma once

#include "simulation/plan/options.h"
#include "simulation/plan/plan.h"

namespace simulation {

// Adjusts the options to the workloads that they enable.
void focus_on_workloads(Options& options);

// Any 12 consecutive seeds have every workload and both stores, and any 24 have the scenarios that
// chance rarely produces. The arguments are those of draw_options().
[[nodiscard]] Plan draw_all_features_plan(Options asked, bool exactly);

}  // namespace simulation
