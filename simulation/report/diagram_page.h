// The HTML report of a run: one file that loads nothing else.
//
// The page's sources are in simulation/report/page and use the console's styles and widgets. The
// run is embedded as JSON, and the page shows its strings only as text.
#pragma once

#include <string>

#include "simulation/core/diagram.h"
#include "simulation/plan/plan.h"
#include "simulation/run/run.h"

namespace simulation {

[[nodiscard]] std::string page_of(const Diagram& diagram, const Plan& plan, const Report& report);

}  // namespace simulation
