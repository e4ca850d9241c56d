// Rewrites what people type in on-call settings to the form in which it is stored.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "slack/runtime/hooks/hooks.h"

namespace slack::oncall {

// A SharedKey::respell for durations ("1 week" becomes "7d"), periods ("2 weeks"), ranges of days
// ("mon-fri") and zones in lower case ("europe/berlin").
void respell_times(nlohmann::json& value);

// A SharedKey::resolve for schedules. Besides their people, it rewrites the dates and local times
// of overrides and edits as instants, in the schedule's zone.
[[nodiscard]] crdt::Result<void> resolve_schedules(const ApplyPreview& preview,
                                                   const std::string& path,
                                                   nlohmann::json& section);

// Rewrites the local times in a schedule's overrides and edits as instants.
void resolve_local_times(nlohmann::json& schedule, const ZoneLookup& zones);

}  // namespace slack::oncall
