// When each component was first declared. The page claims nothing about earlier times.
//
// In the document "status/components", each component's id has a time. The earliest sibling counts,
// because a peer that has missed the declaration knows only a later change of the settings.
#pragma once

#include <map>
#include <string>

#include "slack/domain/status/settings.h"

namespace slack::status_page {

using ComponentStarts = std::map<std::string, crdt::WallTime>;

[[nodiscard]] crdt::Result<ComponentStarts> load_component_starts(FeatureContext& context);

// Records `declared_at` for each component that has no time yet. Returns false if that failed.
[[nodiscard]] bool record_component_starts(FeatureContext& context, const PageSettings& settings,
                                           crdt::WallTime declared_at);

}  // namespace slack::status_page
