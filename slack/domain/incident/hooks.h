// The shared keys and the purge rule of incidents.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/incident/settings/settings.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::incident {

[[nodiscard]] Hooks incident_hooks();

// For SharedKey::review. An unknown severity is not an error, because old incidents can have it.
void warn_unless_severity(const Settings& settings, const std::string& path,
                          const std::string& value, std::vector<std::string>& warnings);

}  // namespace slack::incident
