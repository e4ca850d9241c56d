// Reports a resolution that ends nothing while other alerts of its sender fire. One of those has
// probably recovered under another key, and would otherwise stay open.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "slack/features/alerts/formats/event.h"
#include "slack/features/alerts/intake.h"
#include "slack/runtime/hooks/finding.h"

namespace slack::alerts {

// Stores the resolution with the firing alert that resembles it most. Private alerts are left out.
void note_unmatched_resolution(const Intake& intake, const AlertEvent& event);

// Both list the latest few whose alerts still fire. The first is for the service's page.
[[nodiscard]] nlohmann::json unmatched_resolutions_json(FeatureContext& context,
                                                        const AlertConfig& config,
                                                        const std::string& service);
[[nodiscard]] Findings unmatched_resolution_findings(FeatureContext& context);

}  // namespace slack::alerts
