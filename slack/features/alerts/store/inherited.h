// Gives records to the alerts that are known only from the pages of release 0.3.0.
//
// Such a page lists its alerts itself. Each gets an *inherited* record, so that its escalation goes
// on by the same rules as any other. The record is emptied when the alert ends, or when its sender
// reports it again and it gets one of its own.
#pragma once

#include <optional>
#include <vector>

#include "slack/domain/alert/model/record.h"
#include "slack/features/alerts/show/placement.h"

namespace slack::alerts {

// Writes nothing if the incident has no such pages, or its records are up to date.
void inherit_pages(FeatureContext& context, const ChannelId& incident);

// Empties the inherited record of a firing, and returns its pages. Returns nothing if it has none.
[[nodiscard]] std::optional<std::vector<PageEntry>> take_inherited_pages(
    FeatureContext& context, const Placement& placement);

}  // namespace slack::alerts
