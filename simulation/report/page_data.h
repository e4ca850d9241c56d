// What the HTML reports of plans and scenarios share. page/run.js decodes the JSON.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "simulation/core/diagram.h"
#include "simulation/report/page_style.h"

namespace simulation {

// The caller must add "title", "end" and "people". The other keys that do not come from the
// diagram are present and empty.
[[nodiscard]] nlohmann::json page_data(const Diagram& diagram, const PageStyle& style);

[[nodiscard]] std::string page_with(const nlohmann::json& data);

}  // namespace simulation
