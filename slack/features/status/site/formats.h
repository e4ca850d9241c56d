// The files that programs read: two feeds, and the JSON of Atlassian's Statuspage.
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

// Each has one entry for each incident. Its date moves with each bulletin, because readers announce
// only what has a new date.
[[nodiscard]] std::string atom_feed(const Snapshot& page);
[[nodiscard]] std::string rss_feed(const Snapshot& page);

}  // namespace slack::status_page
