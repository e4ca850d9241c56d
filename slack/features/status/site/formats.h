// The files that programs read: an Atom feed, and the JSON of Atlassian's Statuspage.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "slack/features/status/site/snapshot.h"

namespace slack::status_page {

inline constexpr std::array<std::string_view, 8> kStatuspagePaths{
    "api/v2/summary.json",
    "api/v2/status.json",
    "api/v2/components.json",
    "api/v2/incidents.json",
    "api/v2/incidents/unresolved.json",
    "api/v2/scheduled-maintenances.json",
    "api/v2/scheduled-maintenances/active.json",
    "api/v2/scheduled-maintenances/upcoming.json"};

// REQUIRES one of kStatuspagePaths.
[[nodiscard]] std::string statuspage_json(const Snapshot& page, std::string_view path);

// Has one entry for each incident, which changes with its updates.
[[nodiscard]] std::string atom_feed(const Snapshot& page);

}  // namespace slack::status_page
