// Shows one alert by its own record: with its service, on an attached incident, and at its end.
#pragma once

#include <optional>

#include "slack/features/alerts/show/placement.h"

namespace slack::alerts {

// Returns where a firing alert goes if that is not an incident of its group: to its service, or to
// the incident that a person has attached it to.
[[nodiscard]] std::optional<Placement> place_without_group(const Intake& intake,
                                                           const AlertRecord& record,
                                                           const Alert& alert);
// For such a placement.
[[nodiscard]] inline Receipt receipt_of(const Placement& placement) {
  return {placement.is_new ? IntakeAction::kOpened : IntakeAction::kRepeated, placement.incident};
}

// Notes the end of the record's ended firings on their timelines. The action is kUpdated if that
// changed one.
[[nodiscard]] crdt::Result<Receipt> note_ended_listings(Recording recording,
                                                        const AlertRecord& record);

}  // namespace slack::alerts
