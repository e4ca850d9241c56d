// Draws the operator steps of a run whose cluster has a roster.
//
// Nodes join, and are drained, removed and replaced. Admins are granted and revoked, sometimes
// concurrently on several peers. Channels are forgotten. This also draws the faults that disrupt
// joins, and those that kill a node before its forced removal.
//
// Node a is never removed and never loses its disk, so operators always have a peer to ask.
#pragma once

#include "simulation/plan/plan.h"

namespace simulation {

// Whether the fault loses a disk or acknowledged writes.
[[nodiscard]] bool loses_disk(FaultKind kind);

// REQUIRES plan.options.members > 0, and that the plan's faults are drawn.
void draw_operator_steps(Plan& plan);

}  // namespace simulation
