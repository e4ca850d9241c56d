// The partitions of a run in words, as the HTML report's JSON.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "simulation/core/diagram.h"
#include "simulation/report/page_style.h"

namespace simulation {

// They are in the order in which they ended.
[[nodiscard]] nlohmann::json partitions_data(const Diagram& diagram, const PageStyle& style);

}  // namespace simulation
