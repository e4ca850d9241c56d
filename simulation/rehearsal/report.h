// The result of a rehearsal as JSON, and from that as text and as a web page.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "simulation/rehearsal/findings.h"

namespace simulation::rehearsal {

// docs/guides/rehearse.md describes the members.
[[nodiscard]] nlohmann::json report_of(const Copy& copy, const Installation& installation,
                                       int at_once, const std::vector<NightResult>& results);

[[nodiscard]] std::string report_text(const nlohmann::json& report);
[[nodiscard]] std::string report_page(const nlohmann::json& report);

}  // namespace simulation::rehearsal
