// Orders: what operators type in a run whose cluster has a roster, drawn beforehand.
//
// Shape    nodes join, are drained, removed and replaced; admins are granted and revoked, sometimes
//          in one moment at several peers; channels are forgotten. The faults that strike joins and
//          that kill who is then removed by force come with them.
// Laws     node a stays, and no fault takes its disk: somebody is left who can be asked.
#pragma once

#include "simulation/plan/plan.h"

namespace simulation {

// REQUIRES plan.options.members > 0, and that its faults are drawn.
void draw_operator_steps(Plan& plan);

}  // namespace simulation
